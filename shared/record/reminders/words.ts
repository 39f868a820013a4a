import type { Plan } from '#shared/plan/plan.ts'

const hans = (title: string): string => (title ? `《${title}》` : '工作计划')
const hant = (title: string): string => (title ? `《${title}》` : '工作計畫')
const en = (title: string): string => (title ? `“${title}”` : 'the work plan')

const HANS = {
  /** A robot's first line. Robots that require a keyword are given 共拟. */
  heading: '共拟提醒',
  from: (committee: string) => `【${committee}】`,
  announcement: (title: string, date: string) =>
    `现就${hans(title)}征求意见${date && `，${date}截止`}。点开链接即可阅读、提意见，不用注册；没有意见的，请点“已阅，无意见”。`,
  remind: (title: string, date: string) =>
    `${hans(title)}正在征求意见，请大家阅读并提出意见${date && `，${date}截止`}。`,
  closingSoon: '即将截止：',
  voteAnnounced: (title: string, time: string) => `${hans(title)}将于${time}开始表决，请大家先阅读。`,
  vote: (title: string, time: string) =>
    `${hans(title)}正在表决，请还没有投票的同志在共拟中投票${time && `，${time}截止`}。`,
  meetingVote: (title: string) => `${hans(title)}已提交会议表决，请大家阅读并参加表决。`,
  adopted: (title: string, date: string) => `${hans(title)}已于${date}表决通过。`,
  monthly: (title: string, month: string) => `${hans(title)}${month}工作提醒`,
  test: '这是一条测试消息。今后征求意见、表决、通过和每月的工作会在这个群里提醒。',
}

/** Messages for the group chat, whether a person pastes them or a robot posts them. */
export const REMINDER_WORDS: Record<Plan['lang'], typeof HANS> = {
  'zh-Hans': HANS,
  'zh-Hant': {
    ...HANS,
    announcement: (title, date) =>
      `現就${hant(title)}徵求意見${date && `，${date}截止`}。點開連結即可閱讀、提意見，不用註冊；沒有意見的，請按「已閱，無意見」。`,
    remind: (title, date) => `${hant(title)}正在徵求意見，請大家閱讀並提出意見${date && `，${date}截止`}。`,
    closingSoon: '即將截止：',
    voteAnnounced: (title, time) => `${hant(title)}將於${time}開始表決，請大家先閱讀。`,
    vote: (title, time) => `${hant(title)}正在表決，請尚未投票的同仁在共擬中投票${time && `，${time}截止`}。`,
    meetingVote: (title) => `${hant(title)}已提交會議表決，請大家閱讀並參加表決。`,
    adopted: (title, date) => `${hant(title)}已於${date}表決通過。`,
    monthly: (title, month) => `${hant(title)}${month}工作提醒`,
    test: '這是一則測試訊息。今後徵求意見、表決、通過和每月的工作會在這個群組裡提醒。',
  },
  en: {
    heading: '共拟 Gongni reminder',
    from: (committee) => `${committee}: `,
    announcement: (title, date) =>
      `Your comments on ${en(title)} are welcome${date && ` until ${date}`}. Open the link; no sign-up is needed. If you have none, press “Read, no comments”.`,
    remind: (title, date) => `Please read ${en(title)} and add your comments${date && ` by ${date}`}.`,
    closingSoon: 'Closing soon. ',
    voteAnnounced: (title, time) => `Voting on ${en(title)} starts on ${time}. Please read it before then.`,
    vote: (title, time) =>
      `Voting on ${en(title)} is open. If you have not voted, please do so in Gongni${time && ` by ${time}`}.`,
    meetingVote: (title) => `The meeting will vote on ${en(title)}. Please read it and take part.`,
    adopted: (title, date) => `We adopted ${en(title)} on ${date}.`,
    monthly: (title, month) => `Work due in ${month} under ${en(title)}`,
    test: 'This is a test. Consultations, votes, adoptions and each month’s work will be announced in this group.',
  },
}
