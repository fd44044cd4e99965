<?xml version="1.0" encoding="UTF-8"?>
<mime-info xmlns="http://www.freedesktop.org/standards/shared-mime-info">
  <mime-type type="text/x-highwater-scenario">
    <comment>Highwater scenario</comment>
    <comment xml:lang="zh_TW">Highwater 情境檔</comment>
    <comment xml:lang="zh_CN">Highwater 场景文件</comment>
    <sub-class-of type="text/plain"/>
    <icon name="org.highwater.Highwater"/>
    <glob pattern="*.hw"/>
  </mime-type>
  <mime-type type="application/x-highwater-session">
    <comment>Highwater session</comment>
    <comment xml:lang="zh_TW">Highwater 工作紀錄檔</comment>
    <comment xml:lang="zh_CN">Highwater 会话文件</comment>
    <icon name="org.highwater.Highwater"/>
    <glob pattern="*.hwsession"/>
  </mime-type>
</mime-info>
