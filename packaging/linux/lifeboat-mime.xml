<?xml version="1.0" encoding="UTF-8"?>
<mime-info xmlns="http://www.freedesktop.org/standards/shared-mime-info">
  <mime-type type="application/x-lifeboat-recording">
    <comment>Lifeboat recording</comment>
    <comment xml:lang="zh_CN">Lifeboat 录像</comment>
    <generic-icon name="lifeboat"/>
    <glob pattern="*.lifeboat"/>
    <glob pattern="*.lifeboat.gz"/>
  </mime-type>
  <mime-type type="application/x-lifeboat-drill">
    <comment>Lifeboat drill</comment>
    <comment xml:lang="zh_CN">Lifeboat 演练</comment>
    <sub-class-of type="application/json"/>
    <generic-icon name="lifeboat"/>
    <glob pattern="*.drill.json" weight="60"/>
    <glob pattern="*.lifeboat-drill"/>
  </mime-type>
</mime-info>
