/** The files to double-click, without their extension. */
export const START_NAME = '启动共拟'
export const DEMO_NAME = '先看示例'
export const SETTINGS_NAME = '共拟设置'
