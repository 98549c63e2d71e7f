@echo off
rem Starts Lifeboat from its sources, or tests it. Arguments are those of the script "lifeboat" next to this file:
rem   lifeboat.cmd [ARGUMENTS]    lifeboat.cmd run SCENARIO.json    lifeboat.cmd test    lifeboat.cmd format
rem Exit codes of this script: 69 no JDK, 70 the build failed. All others are the application's or Maven's.
setlocal EnableExtensions DisableDelayedExpansion
set "ROOT=%~dp0"
set "STATE=%ROOT%target\launcher"
set "BUILT="
set "SELF=%~f0"

rem No path stands unquoted in parentheses, which its own would end. Every exit names its code: PowerShell gets 0 otherwise.
set "CODE=0"
call "%ROOT%launcher\java.cmd" javac
if errorlevel 1 set "CODE=69"
if not "%CODE%"=="0" goto end
call :proxy
if /i "%~1"=="test" goto test
if /i "%~1"=="format" goto format

call :built
if errorlevel 1 call :build
if errorlevel 1 set "CODE=70"
if not "%CODE%"=="0" goto end
if "%~1"=="--make-start-cache" goto cache
set "PURPOSE="
set "CACHE="
set "WINDOW="
call :window %*
if not errorlevel 1 call :no_shell %*
if not errorlevel 1 set "WINDOW=yes"
if defined WINDOW set PURPOSE="@%BUILT%\window.args"
if "%~1"=="check" set PURPOSE="@%BUILT%\window.args"
if "%~1"=="policy" set PURPOSE="@%BUILT%\window.args"
call :replays %*
if not errorlevel 1 set PURPOSE="@%BUILT%\replay.args"
if exist "%BUILT%\start.aot" set CACHE="-XX:AOTCache=%BUILT%\start.aot" -XX:+VerifySharedSpaces "-Xlog:aot*=off" "-Xlog:cds*=off"
"%JAVA_HOME%\bin\java.exe" %CACHE% "@%BUILT%\lifeboat.args" %PURPOSE% "-Dlifeboat.launcher=%ROOT%." %JAVAFX_FLAGS% %LIFEBOAT_JAVA_OPTS% io.lifeboat.console.Launcher %*
set "CODE=%ERRORLEVEL%"
if "%CODE%"=="1" if defined CACHE call :check_cache
rem The cache is made on JavaFX's headless platform, which the JavaFX in a JDK 25 lacks.
if defined WINDOW if not defined JAVAFX_FLAGS if not exist "%BUILT%\start.tried" start "Lifeboat prepares quick starts" /min /low cmd /c call "%SELF%" --make-start-cache

:end
rem After a double click, or with a dropped file, the terminal would close before the message is read.
if "%CODE%"=="0" exit /b 0
if "%~1"=="" pause
if /i "%~x1"==".lifeboat" pause
exit /b %CODE%

:test
cd /d "%ROOT%"
"%JAVA_HOME%\bin\java.exe" -XX:TieredStopAtLevel=1 app\src\build\java\TestCommand.java %*
exit /b %ERRORLEVEL%

:format
cd /d "%ROOT%"
call mvnw.cmd -q -N -Pformat process-sources
exit /b %ERRORLEVEL%

:proxy
rem Maven reads https_proxy and no_proxy only in the form of Java's properties. Those of the user come later, and win.
if not defined https_proxy exit /b 0
set "PROXY=%https_proxy:http://=%"
if not "%PROXY:://=%"=="%PROXY%" exit /b 0
for /f "tokens=2 delims=@" %%p in ("%PROXY%") do if not "%%p"=="" set "PROXY=%%p"
set "PROXY_HOST="
set "PROXY_PORT="
for /f "tokens=1,2 delims=:/" %%h in ("%PROXY%") do (set "PROXY_HOST=%%h" & set "PROXY_PORT=%%i")
if not defined PROXY_PORT set "PROXY_PORT=1080"
set "DIRECT=localhost"
if defined no_proxy set "DIRECT=%no_proxy: =%"
set MAVEN_OPTS=-Daether.transport.apache.useSystemProperties=true -Dhttps.proxyHost=%PROXY_HOST% -Dhttps.proxyPort=%PROXY_PORT% "-Dhttp.nonProxyHosts=*%DIRECT:,=|*%" %MAVEN_OPTS%
exit /b 0

:window
rem Errorlevel 0 if the first argument is an option or a subcommand that opens windows.
if "%~1"=="" exit /b 0
for %%w in (open present drill instruct join smoke bench gallery) do if /i "%~1"=="%%w" exit /b 0
if /i "%~x1"==".lifeboat" exit /b 0
for %%w in (-h --help -V --version) do if "%~1"=="%%w" exit /b 1
set "FIRST=%~1"
if "%FIRST:~0,1%"=="-" exit /b 0
exit /b 1

:no_shell
rem Errorlevel 0 unless an argument asks for a shell or a file instead of the window.
if "%~1"=="" exit /b 0
if "%~1"=="--shell" exit /b 1
if "%~1"=="--export" exit /b 1
if "%~1"=="--rehearse" exit /b 1
shift
goto no_shell

:replays
rem Errorlevel 0 if the program only reads a recording. Those flags choose a collector, and Java refuses to start with two,
rem so they are left out if the user has set flags.
for %%v in (LIFEBOAT_JAVA_OPTS JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS) do if defined %%v exit /b 1
for %%w in (report score) do if /i "%~1"=="%%w" exit /b 0
if /i "%~x1"==".lifeboat" exit /b 0
if /i "%~1"=="open" if /i "%~x2"==".lifeboat" exit /b 0
exit /b 1

:check_cache
rem Java leaves a damaged cache aside, unless the damage is in its last part: then it does not start.
rem The command is not repeated, because it may have run and failed for another reason.
"%JAVA_HOME%\bin\java.exe" %CACHE% "@%BUILT%\lifeboat.args" %PURPOSE% -version > nul 2>&1 < nul
if "%ERRORLEVEL%"=="0" exit /b 0
del /f /q "%BUILT%\start.aot" "%BUILT%\start.tried" 2> nul
echo lifeboat: Java did not start with the start cache, so it was deleted; try again 1>&2
exit /b 0

:cache
rem What a first run learns of its classes makes the next starts quick (JEP 483, 514); without it all works, slower.
rem It runs after the first window has closed, because it would take a core from the cluster.
type nul > "%BUILT%\start.tried"
"%JAVA_HOME%\bin\java.exe" -XX:AOTMode=record "-XX:AOTConfiguration=%BUILT%\start.conf" "@%BUILT%\lifeboat.args" "@%BUILT%\window.args" -Dglass.platform=Headless -Dprism.order=sw io.lifeboat.console.Launcher smoke --lang en > "%STATE%\cache.log" 2>&1 < nul
if errorlevel 1 exit /b 0
"%JAVA_HOME%\bin\java.exe" -XX:AOTMode=create -XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching "-XX:AOTConfiguration=%BUILT%\start.conf" "-XX:AOTCache=%BUILT%\start.part" "@%BUILT%\lifeboat.args" "@%BUILT%\window.args" >> "%STATE%\cache.log" 2>&1 < nul
if not errorlevel 1 move /y "%BUILT%\start.part" "%BUILT%\start.aot" > nul
del /q "%BUILT%\start.conf" 2> nul
exit /b 0

:built
rem Is everything there, and no source newer than the last build? PowerShell compares the times.
rem The arguments of a build name its jars by their full paths, so it holds only for the folder in its file "root".
if not exist "%STATE%\built" exit /b 1
set "NAME="
set /p NAME=< "%STATE%\built"
if not defined NAME exit /b 1
set "BUILT=%STATE%\%NAME%"
if not exist "%BUILT%\lifeboat.args" exit /b 1
powershell -NoProfile -Command "if ($env:ROOT -ne (Get-Content -Encoding UTF8 -ErrorAction SilentlyContinue -LiteralPath ($env:BUILT + '\root'))) { exit 1 }; $t = (Get-Item -LiteralPath ($env:STATE + '\built')).LastWriteTimeUtc; Set-Location -LiteralPath $env:ROOT; $n = Get-ChildItem -Recurse -ErrorAction SilentlyContinue pom.xml, .mvn, assets\pom.xml, assets\src, cluster-core\pom.xml, cluster-core\src\build, cluster-core\src\main, app\pom.xml, app\src\build, app\src\main, docs\teaching\raft-primer*.md, docs\teaching\*.svg, docs\operating\etcd-runbook*.md | Where-Object { $_.LastWriteTimeUtc -gt $t } | Select-Object -First 1; if ($n) { exit 1 } else { exit 0 }"
exit /b %ERRORLEVEL%

:build
echo lifeboat: building; the first time takes a minute or two; log: "%STATE%\build.log" 1>&2
if not exist "%STATE%" mkdir "%STATE%"
set "NAME=build-%RANDOM%%RANDOM%"
> "%STATE%\building" echo %NAME%
pushd "%ROOT%"
call mvnw.cmd -B -Dgates=off -Dlauncher=%NAME% process-classes > "%STATE%\build.log" 2>&1 < nul
set "CODE=%ERRORLEVEL%"
popd
if not "%CODE%"=="0" goto failed
powershell -NoProfile -Command "Set-Content -Encoding UTF8 -LiteralPath ($env:STATE + '\' + $env:NAME + '\root') -Value $env:ROOT" < nul
move /y "%STATE%\building" "%STATE%\built" > nul
rem Folders of older builds go, but for the last one: a console may still run from it.
for /d %%d in ("%STATE%\build-*") do if /i not "%%d"=="%STATE%\%NAME%" if /i not "%%d"=="%BUILT%" rd /s /q "%%d" 2> nul
set "BUILT=%STATE%\%NAME%"
exit /b 0

:failed
echo lifeboat: the build failed; errors from "%STATE%\build.log": 1>&2
findstr /b /c:"[ERROR]" "%STATE%\build.log" 1>&2
exit /b 1
