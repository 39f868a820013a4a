import type { Language } from '../i18n/language.ts'

/** The headings of docs/use/guide.zh-CN.md that screens link to. */
export const HELP_TOPICS = {
  start: '第一次使用',
  inviting: '邀请同事',
  people: '管理成员',
  asking: '申请进入',
  devices: '换设备',
  import: '导入计划',
  writing: '写正文',
  goals: '目标和月度工作',
  table: '任务表',
  history: '历史版本',
  export: '导出和打印',
  offline: '断网和同时修改',
  comments: '意见和建议',
  check: '检查',
  consultation: '征求意见',
  voting: '开会表决',
  corrections: '更正和修订',
  publishing: '公示',
  papers: '会议材料',
  verifying: '核对文件',
  progress: '填报进展',
  months: '年历',
  summary: '写总结',
  polishing: '润色',
  nextYear: '下一年度计划',
  reminders: '群提醒',
  federation: '上级工会',
  privacy: '隐私',
  network: '办公室网络',
  https: '加密地址',
  backups: '备份和恢复',
  recovery: '没有备份时',
  problems: '遇到问题',
}
export type HelpTopic = keyof typeof HELP_TOPICS

/** The English manual has an anchor for each topic's own name (server/build/guideAnchors.ts). */
export const helpAddress = (language: Language, topic?: HelpTopic): string =>
  (language === 'en' ? '/guide/en/' : '/guide/') +
  (topic ? `#${language === 'en' ? topic : HELP_TOPICS[topic]}` : '')

/** The page "Reach it from home", which the build makes in each language (server/build/guidePages.ts). */
export const fromHomeAddress = (language: Language): string =>
  language === 'zh-Hans' ? '/guide/home/' : `/guide/${language}/home/`
