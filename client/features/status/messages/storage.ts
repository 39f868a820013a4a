import { messages } from '../../../i18n/messages.ts'

/** What a failing or missing browser storage means for the open plan. */
export const storageWords = messages({
  'zh-Hans': {
    unreadable:
      '读不出这份计划存在本机的内容，其中可能有未同步的修改。正在自动重试；一直不行，请重开浏览器。',
    workWithoutHint: '也可以先只用服务器上的正文。本机原有的修改不会动，下次读得出时再合并。',
    workWithout: '不存本机，联网继续',
    blocked:
      '正文要换成服务器上的那一份，但本机存储出错或已满，您的修改还没能收好。正在自动重试，请勿关闭页面。',
    failing: '本机存不了，也连不上服务器，刚写的内容只在这个页面里。请勿关闭页面，或先保存副本。',
    memory: '本页不在这台设备上存储。显示“已保存”之前关闭页面，刚写的内容会丢失；断网时也打不开。',
    evictable: '修改尚未同步。空间不足或多日未打开时，浏览器可能清除它们，请尽快联网。',
    leftAtRisk: '刚才那份计划里还有内容没能保存，只在这个页面里。请勿关闭页面。',
    backToPlan: '回到那份计划',
    dismiss: '知道了',
    keepCopy: '保存副本',
    otherWords: '未提交的修改和意见：',
  },
  en: {
    unreadable:
      'This device’s copy of the plan cannot be read, and it may hold changes that have not synced. Trying again; if this lasts, restart the browser.',
    workWithoutHint:
      'You can also go on with the server’s text. Changes on this device stay as they are, and are merged once they can be read.',
    workWithout: 'Work online without storage',
    blocked:
      'The text must be replaced by the server’s, but this device’s storage is failing or full, so your changes are not put aside yet. Trying again; keep this page open.',
    failing:
      'This device cannot store, and the server cannot be reached. What you just wrote is only in this page: keep it open, or save a copy.',
    memory:
      'This page stores nothing on this device. If you close it before it says “Saved”, what you just wrote is lost. It cannot open offline.',
    evictable:
      'Your changes have not synced. The browser may delete them if space runs low or after days without a visit. Reconnect soon.',
    leftAtRisk:
      'The plan that you left has work that is not saved, and is only in this page. Keep the page open.',
    backToPlan: 'Back to that plan',
    dismiss: 'Got it',
    keepCopy: 'Save a copy',
    otherWords: 'Changes and comments that were not submitted:',
  },
})
