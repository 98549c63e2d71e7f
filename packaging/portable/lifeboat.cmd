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
set "CODE=69"
rem Explorer starts a file inside an archive without the files next to it.
if not exist "%LIB%\java.cmd" echo lifeboat: the folder lib is missing; unpack the whole archive and start Lifeboat from there 1>&2
if not exist "%LIB%\java.cmd" goto end
call "%LIB%\java.cmd" java "%~1"
if errorlevel 1 goto end
rem With one compiler tier, encryption is so slow that the clusters of a hunt starve each other.
set "TIERS="
if "%~1"=="hunt" set "TIERS=-XX:TieredStopAtLevel=4"
"%JAVA_HOME%\bin\java.exe" "@%LIB%\lifeboat.args" %TIERS% %JAVAFX_FLAGS% %LIFEBOAT_JAVA_OPTS% -classpath "%LIB%\*;%LIB%\win\*;%LIB%\python\*" io.lifeboat.console.Launcher %*
set "CODE=%ERRORLEVEL%"

:end
if "%~1"=="" popd
rem After a double click, or with a dropped file, the terminal would close before the message is read.
if "%CODE%"=="0" exit /b 0
if "%~1"=="" pause
if /i "%~x1"==".lifeboat" pause
exit /b %CODE%
