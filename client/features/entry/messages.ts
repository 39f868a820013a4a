import { messages } from '../../i18n/messages.ts'

/** The ways in: the chair's first minutes, and an invitation. */
export const entryWords = messages({
  'zh-Hans': {
    startTitle: '建立委员会',
    startIntro: '这是给主席的一次性链接。填好两项就可以开始，不需要邮箱和密码。',
    committee: '委员会名称',
    committeeHint: '如：青杨路小学工会委员会',
    yourName: '您的姓名',
    begin: '开始',
    joinIntro: (role: string) => `邀请您以“${role}”的身份加入`,
    who: '您是哪位？',
    consults: (title: string) => `请您对《${title}》提意见。`,
    itIsMe: '就是我，换了设备',
    join: '进入',
    opens: (title: string) => `将打开：${title}`,
    badLinkTitle: '这个链接打不开',
    badLink: '链接不完整或已失效。请向主席要一个新链接，或回首页申请进入。',
    badStart: '链接不完整或已失效。请打开服务器启动时显示的链接；委员会已经建立的，请打开主席发的链接。',
    usedBefore: '以前用过共拟？恢复原来的数据',
    recoverTitle: '恢复原来的数据',
    missingTitle: '原来的数据不见了',
    missing: '这台电脑用过共拟，但数据文件丢了或无法使用。请从备份恢复。',
    startAnew: '不恢复，建立新的委员会',
    startedTitle: '委员会已经建立',
    started: '这个链接不再需要。',
    signedInAs: (name: string) => `您已以“${name}”的身份登录。`,
    roleByChair: (own: string, offered: string) =>
      `您现在是${own}，链接给的是${offered}。身份由主席更改，请联系主席；这个链接不会改变它。`,
    goInAs: (name: string) => `以“${name}”进入`,
    joinAsOther: '换一个人在这台设备上加入',
    loginIntro: (name: string) => `这是${name}的登录链接，只能用一次。如果您不是${name}，请不要进入。`,
    badLogin: '链接不完整、已用过或已过期。请在原来的设备上重新生成，或请主席再发一个。',
    otherIsHere: (here: string, name: string) =>
      `这个浏览器里现在登录的是“${here}”，链接是给“${name}”的。要继续，先退出“${here}”的登录。`,
    otherLeaves: (here: string) => `退出“${here}”，继续`,
  },
  'zh-Hant': {
    startIntro: '這是給主席的一次性連結。填好兩項即可開始，不需要電子郵件和密碼。',
    committeeHint: '例如：青楊路國小教師會委員會',
    who: '您是哪一位？',
    badStart: '連結不完整或已失效。請開啟伺服器啟動時顯示的連結；委員會已建立的，請開啟主席傳的連結。',
    missing: '這部電腦用過共擬，但資料檔遺失或無法使用。請從備份還原。',
    started: '不再需要這個連結。',
    badLogin: '連結不完整、已用過或已過期。請在原來的裝置上重新產生，或請主席再傳一個。',
    otherIsHere: (here: string, name: string) =>
      `這個瀏覽器目前登入的是「${here}」，連結是給「${name}」的。要繼續，請先登出「${here}」。`,
    otherLeaves: (here: string) => `登出「${here}」並繼續`,
  },
  en: {
    startTitle: 'Set up the committee',
    startIntro: 'This is the chair’s one-time link. Fill in two lines and begin; no e-mail, no password.',
    committee: 'Name of the committee',
    committeeHint: 'For example: Poplar Road School PTA',
    yourName: 'Your name',
    begin: 'Begin',
    joinIntro: (role: string) => `invites you to join as a ${role.toLowerCase()}`,
    who: 'Who are you?',
    consults: (title: string) => `asks for your comments on “${title}”.`,
    itIsMe: 'It is me, on a new device',
    join: 'Enter',
    opens: (title: string) => `Opens: ${title}`,
    badLinkTitle: 'This link does not open',
    badLink:
      'The link is incomplete or no longer works. Ask the chair for a new one, or go to Home and ask to be let in.',
    badStart:
      'The link is incomplete or no longer works. Open the link that the server shows when it starts; if the committee exists already, open the chair’s link.',
    usedBefore: 'Used Gongni before? Recover your data',
    recoverTitle: 'Recover your data',
    missingTitle: 'The data is missing',
    missing:
      'Gongni has been used on this computer, but its data file is gone or unusable. Restore a backup.',
    startAnew: 'Set up a new committee instead',
    startedTitle: 'The committee is already set up',
    started: 'This link is no longer needed.',
    signedInAs: (name: string) => `You are signed in as ${name}.`,
    roleByChair: (own: string, offered: string) =>
      `You are a ${own.toLowerCase()} now; the link is for a ${offered.toLowerCase()}. Roles are changed by the chair, so ask the chair; this link does not change yours.`,
    goInAs: (name: string) => `Go in as ${name}`,
    joinAsOther: 'Join as someone else on this device',
    loginIntro: (name: string) => `This link signs ${name} in, once. If you are not ${name}, do not go in.`,
    badLogin:
      'The link is incomplete, used or expired. Make a new one on the first device, or ask the chair for another.',
    otherIsHere: (here: string, name: string) =>
      `${here} is signed in in this browser, and the link is for ${name}. To go on, sign ${here} out first.`,
    otherLeaves: (here: string) => `Sign ${here} out and go on`,
  },
})
