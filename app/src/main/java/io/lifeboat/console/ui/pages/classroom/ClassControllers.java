package io.lifeboat.console.ui.pages.classroom;

import io.lifeboat.console.application.classroom.InstructorClassController;
import io.lifeboat.console.application.classroom.TraineeClassController;
import io.lifeboat.console.application.training.drill.play.DrillController;

/** Both ends of a class. They outlive the window, whose cluster changes with every drill. */
public record ClassControllers(
    InstructorClassController instructor, TraineeClassController trainee, DrillController drills) {}
