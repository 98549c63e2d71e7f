@echo off
rem Starts Lifeboat on Windows; --help lists the arguments. LIFEBOAT_JAVA_OPTS holds JVM flags. Exit code 69: no Java.
setlocal EnableExtensions DisableDelayedExpansion
rem Java reads its arguments in the system's code page, which may lack the letters of this folder. So the folder is
rem named by its short name, or, where no argument can be a relative path, not at all.
set "LIB=%~sdp0lib"
if not "%~1"=="" goto start
pushd "%~dp0"
set "LIB=lib"

:start
call "%LIB%\java.cmd" java
if errorlevel 1 goto end
rem With one compiler tier, encryption is so slow that the clusters of a hunt starve each other.
set "TIERS="
if "%~1"=="hunt" set "TIERS=-XX:TieredStopAtLevel=4"
"%JAVA_HOME%\bin\java.exe" "@%LIB%\lifeboat.args" %TIERS% %LIFEBOAT_JAVA_OPTS% -classpath "%LIB%\*;%LIB%\win\*;%LIB%\python\*" io.lifeboat.console.Launcher %*

:end
set "CODE=%ERRORLEVEL%"
if not "%~1"=="" exit /b %CODE%
popd
rem After a double click the terminal would close before the message is read.
if not "%CODE%"=="0" pause
exit /b %CODE%
