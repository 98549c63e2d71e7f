/** The first view of the page Drills: the course, the incidents and the trainee's results. */
@NullMarked
package io.lifeboat.console.ui.pages.drills.course;

import org.jspecify.annotations.NullMarked;
