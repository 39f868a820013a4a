import { messages } from '../../i18n/messages.ts'

export const askWords = messages({
  'zh-Hans': {
    title: '申请进入',
    intro: '填上姓名，主席同意后就能进入；有主席发的链接，也可以直接打开。',
    linkEnded: '这个征求意见的链接已经失效。仍想看这份计划的，可以向主席申请。',
    objectTitle: '提出异议',
    objecting:
      '异议要署名。填上姓名，主席同意您进入后，就能在线提出。也可以按公示上的联系方式，直接向工会提出。',
    name: '您的姓名',
    committee: '工会名称',
    ask: '向主席申请',
    waitingTitle: '等主席同意',
    waiting: (name: string) => `已用“${name}”的名字申请。同意后，这一页会自动进入。`,
    code: '核对码',
    tellChair:
      '请把核对码告诉主席。只是换了设备的，也可以在原来的设备上打开共拟，自己同意。主席那里看不到申请的话，请向主席要一个链接。',
    withdraw: '撤回申请',
    declined: '申请没有得到同意。有疑问请直接联系主席。',
    expired: '申请两天没有答复，已经失效。请联系主席后再申请。',
    emptyTitle: '欢迎使用共拟',
    empty: '共拟供工会委员会一起起草、表决和落实工作计划。这里还没有委员会。',
    openStartLink:
      '要建立委员会，请打开启动窗口里显示的“主席的一次性链接”（地址里有 /start#）。用下载版的，请在那台电脑上再双击一次“启动共拟”。',
    notOperator: '不是您启动的？请等主席发来邀请链接。',
  },
  'zh-Hant': {
    intro: '填上姓名，主席同意後就能進入；有主席傳的連結，也可以直接開啟。',
    // The terminal's words and the file's name are Simplified.
    openStartLink:
      '要建立委員會，請開啟啟動視窗裡顯示的「主席的一次性链接」（網址裡有 /start#）。用下載版的，請在那台電腦上再按兩下「启动共拟」。',
  },
  en: {
    title: 'Ask to be let in',
    intro: 'Give your name and the chair can let you in, or open a link from the chair.',
    linkEnded: 'This consultation’s link no longer works. To see the plan, ask the chair.',
    objectTitle: 'Object to the plan',
    objecting:
      'An objection carries your name. Give it here, and you can object online once the chair lets you in. Or use the contact on the public notice.',
    name: 'Your name',
    committee: 'Name of your committee',
    ask: 'Ask the chair',
    waitingTitle: 'Waiting for the chair',
    waiting: (name) => `You asked as “${name}”. This page goes on by itself once you are approved.`,
    code: 'Check code',
    tellChair:
      'Tell the chair this code. If this is just a new device, you can also approve it in Gongni on your first one. If the chair sees no request, ask for a link.',
    withdraw: 'Withdraw the request',
    declined: 'The request was declined. Contact the chair if you have questions.',
    expired: 'The request had no answer for two days and has expired. Contact the chair, then ask again.',
    emptyTitle: 'Welcome to Gongni',
    empty:
      'Gongni is where a committee drafts, adopts and follows its work plan. There is no committee here yet.',
    openStartLink:
      'To set one up, open “the chair’s one-time link” that the server printed in its terminal (it contains /start#). With the download, double-click 启动共拟 again on that computer.',
    notOperator: 'If somebody else runs this server, wait for their invitation link.',
  },
})
