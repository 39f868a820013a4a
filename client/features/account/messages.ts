import { messages } from '../../i18n/messages.ts'

/** The menu under one's own name. */
export const personWords = messages({
  'zh-Hans': {
    committee: '成员和设备',
    tabs: { documents: '文档', people: '成员', federation: '上级视图', settings: '工会设置' },
    switchCommittee: '切换委员会',
    signOutAll: (count: number) => `将同时退出这个浏览器里的 ${count} 个委员会。`,
    unsyncedIn: (committee: string, title: string) =>
      `您在${committee}的《${title}》有修改尚未同步，打开即可同步。`,
    guide: '使用指南',
    device: '在另一台设备上打开',
    held: '本机保存的内容',
    stranded: (committee: string) => `本机还保存着原来服务器上“${committee}”的计划。`,
    deviceIntro: '用另一台设备扫这个码，就能以您的身份进入。',
    deviceNote: '10 分钟内有效，只能用一次。请不要发给别人：拿到它的人能以您的名义写。',
    deviceBlocked:
      '现在的网址只有这台电脑能打开，您的另一台设备打不开这个链接。请管这台电脑的人让别的电脑和手机也能打开共拟。',
    deviceLink: '登录链接',
    deviceQr: '登录二维码',
  },
  'zh-Hant': {
    committee: '成員與裝置',
    signOutAll: (count: number) => `將同時登出這個瀏覽器的 ${count} 個委員會。`,
    guide: '使用指南（簡體）',
    stranded: (committee: string) => `本機還儲存著原來伺服器上「${committee}」的計劃。`,
    deviceIntro: '用另一台裝置掃描，就能以您的身分進入。',
    deviceNote: '10 分鐘內有效，只能用一次。請勿傳給別人：拿到的人能以您的名義寫。',
    deviceBlocked:
      '目前的網址只有這台電腦能開啟，您的另一台裝置打不開這個連結。請管理這台電腦的人讓別的電腦和手機也能開啟共擬。',
    deviceQr: '登入 QR Code',
  },
  en: {
    committee: 'People and devices',
    tabs: {
      documents: 'Documents',
      people: 'People',
      federation: 'Federation overview',
      settings: 'Committee settings',
    },
    switchCommittee: 'Switch committee',
    signOutAll: (count: number) => `This signs you out of all ${count} committees in this browser.`,
    unsyncedIn: (committee: string, title: string) => `Open “${title}” in ${committee} to sync your changes.`,
    guide: 'User guide',
    device: 'Open on another device',
    held: 'Saved on this device',
    stranded: (committee: string) =>
      `This device still holds the plans of “${committee}” from an earlier server.`,
    deviceIntro: 'Scan this with your other device to come in as yourself.',
    deviceNote: 'It works once, within 10 minutes. Do not pass it on: whoever has it can write in your name.',
    deviceBlocked:
      'This address opens on this computer only, so your other device cannot open this link. Ask whoever looks after it to make Gongni reachable from other computers and phones.',
    deviceLink: 'Sign-in link',
    deviceQr: 'Sign-in QR code',
  },
})
