import { messages } from '../../i18n/messages.ts'

/** The chair's first minutes. They are apart from messages.ts, which is in the first load. */
export const startWords = messages({
  'zh-Hans': {
    startTitle: '建立委员会',
    startIntro: '这是给主席的一次性链接。填好两项就可以开始，不需要邮箱和密码。',
    begin: '开始',
    badStart: '链接不完整或已失效。请打开服务器启动时显示的链接；委员会已经建立的，请打开主席发的链接。',
    usedBefore: '以前用过共拟？恢复原来的数据',
    recoverTitle: '恢复原来的数据',
    missingTitle: '原来的数据不见了',
    missing: '这台电脑用过共拟，但数据文件丢了或无法使用。请从备份恢复。',
    startAnew: '不恢复，建立新的委员会',
    startedTitle: '委员会已经建立',
    started: '这个链接不再需要。',
  },
  'zh-Hant': {
    startIntro: '這是給主席的一次性連結。填好兩項即可開始，不需要電子郵件和密碼。',
    badStart: '連結不完整或已失效。請開啟伺服器啟動時顯示的連結；委員會已建立的，請開啟主席傳的連結。',
    missing: '這部電腦用過共擬，但資料檔遺失或無法使用。請從備份還原。',
    started: '不再需要這個連結。',
  },
  en: {
    startTitle: 'Set up the committee',
    startIntro: 'This is the chair’s one-time link. Fill in two lines and begin; no e-mail, no password.',
    begin: 'Begin',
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
  },
})
