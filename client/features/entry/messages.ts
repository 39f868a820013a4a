import { messages } from '../../i18n/messages.ts'

/** The ways in: an invitation and a sign-in link. */
export const entryWords = messages({
  'zh-Hans': {
    committee: '委员会名称',
    committeeHint: '如：青杨路小学工会委员会',
    yourName: '您的姓名',
    joinIntro: (role: string) => `邀请您以“${role}”的身份加入`,
    full: '这个链接的名额已满。填上姓名，主席同意后就能进入。',
    who: '您是哪位？',
    consults: (title: string) => `请您对《${title}》提意见。`,
    itIsMe: '就是我，换了设备',
    join: '进入',
    opens: (title: string) => `将打开：${title}`,
    badLinkTitle: '这个链接打不开',
    badLink: '链接不完整或已失效。请向主席要一个新链接，或回首页申请进入。',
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
    committeeHint: '例如：青楊路國小教師會委員會',
    who: '您是哪一位？',
    badLogin: '連結不完整、已用過或已過期。請在原來的裝置上重新產生，或請主席再傳一個。',
    otherIsHere: (here: string, name: string) =>
      `這個瀏覽器目前登入的是「${here}」，連結是給「${name}」的。要繼續，請先登出「${here}」。`,
    otherLeaves: (here: string) => `登出「${here}」並繼續`,
  },
  en: {
    committee: 'Name of the committee',
    committeeHint: 'For example: Poplar Road School PTA',
    yourName: 'Your name',
    joinIntro: (role: string) => `invites you to join as a ${role.toLowerCase()}`,
    full: 'This link has no places left. Give your name, and the chair can let you in.',
    who: 'Who are you?',
    consults: (title: string) => `asks for your comments on “${title}”.`,
    itIsMe: 'It is me, on a new device',
    join: 'Enter',
    opens: (title: string) => `Opens: ${title}`,
    badLinkTitle: 'This link does not open',
    badLink:
      'The link is incomplete or no longer works. Ask the chair for a new one, or go to Home and ask to be let in.',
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
