import { messages } from '../../../i18n/messages.ts'

/** Correcting a meeting, reopening a year and replacing a teller. */
export const correctionWords = messages({
  'zh-Hans': {
    intro: '登记时写错了，在这里改正。正文和校验码不变，原来登记的内容会和更正一起保留。',
    which: '哪一次表决',
    reason: '更正原因',
    reasonHint: '原因会出现在通过稿、会议记录和公示页上，不能删除。',
    confirm: '确认更正',
    willVoid: '按更正后的票数，未达到通过条件。原“通过”将标为无效，需要重新起草并表决。',
    willStand: '按更正后的票数，达到通过条件，将恢复为“已通过”。',
    reopenIntro:
      '重新开放后，可以继续填报和修订。已通过的总结保持不变；修订总结并再次通过后，本年度再次结束。',
    reopenHint: '原因会记入会议记录和存档凭证，不能删除。',
    redraftBody: '将以这份正文新建一份草案，重新表决。已填报的进展会保留。',
    tellerLeft: (name: string) => `监票人${name}已不能确认计票。请另选一位，由新监票人核对表决票后确认。`,
    newTeller: '新监票人',
    noTeller: '没有其他人可以担任监票人。请先邀请一位同事加入，或撤回表决。',
    left: '已移出',
  },
  'zh-Hant': {
    intro: '登記時寫錯了，在這裡改正。內文和校驗碼不變，原來登記的內容會與更正一併保留。',
    reasonHint: '原因會出現在通過稿、會議紀錄和公示頁上，無法刪除。',
    willVoid: '依更正後的票數，未達通過條件。原「通過」將標為無效，需要重新起草並表決。',
    willStand: '依更正後的票數，達到通過條件，將恢復為「已通過」。',
    reopenIntro:
      '重新開放後，可以繼續填報和修訂。已通過的總結維持不變；修訂總結並再次通過後，本年度再次結束。',
    reopenHint: '原因會記入會議紀錄和存檔憑證，無法刪除。',
    redraftBody: '將以這份內文新增一份草案，重新表決。已填報的進度會保留。',
    tellerLeft: (name) => `監票人${name}已無法確認計票。請另選一位，由新監票人核對表決票後確認。`,
  },
  en: {
    intro:
      'Fix what was mistyped. The text and its code do not change, and the original entry is kept beside the correction.',
    which: 'Vote',
    reason: 'Reason',
    reasonHint:
      'The reason appears in the adopted file, the minutes and the public page. It cannot be erased.',
    confirm: 'Confirm correction',
    willVoid: 'This tally fails the rule. The adoption will be void, and a new draft needs a new vote.',
    willStand: 'This tally meets the rule. The adoption will stand again.',
    reopenIntro:
      'Reports and amendments become possible again. The adopted summary stays, and adopting an amendment of it closes the year again.',
    reopenHint: 'The reason goes into the minutes and the archive record. It cannot be erased.',
    redraftBody: 'This creates a draft from this text, for a new vote. Progress reported so far is kept.',
    tellerLeft: (name) =>
      `${name} can no longer confirm the tally. Name another teller, who checks the ballots and confirms it.`,
    newTeller: 'New teller',
    noTeller: 'Nobody else can be a teller. Invite a colleague first, or withdraw the vote.',
    left: 'removed',
  },
})
