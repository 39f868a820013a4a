import { messages } from '../../../i18n/messages.ts'

/** A meeting's details. */
export const detailWords = messages({
  'zh-Hans': {
    title: '会议信息',
    typedOnce: '填一次，通知、签到表、会议记录和决议都会用上。',
    fixed: '灰色的几项已随表决记入记录，不能再改。',
    body: '开什么会',
    name: '会议名称',
    date: '会议日期',
    more: '时间、地点、主持、列席（选填）',
    time: '时间',
    timeExample: '如：下午3:00',
    place: '地点',
    presider: '主持人',
    recorder: '记录人',
    contact: '联系人和电话',
    signatory: '决议落款',
    requests: '决议的最后一段（会议要求，选填）',
    useUsual: '填入常用表述',
    /** `committee` is null if it is the body that meets. */
    usualRequests: (committee: string | null): string =>
      committee === null
        ? '会议要求，各位委员按照分工认真组织实施，把计划确定的各项工作落到实处。'
        : `会议要求，${committee}认真组织实施，把计划确定的各项工作落到实处，并向大会报告执行情况。`,
    noticeDate: '通知的落款日期',
    observers: '列席人员（不计票）',
    separateNames: '姓名之间用顿号分开',
    separator: '、',
  },
  'zh-Hant': {
    fixed: '灰色的幾項已隨表決列入紀錄，不能再改。',
    recorder: '記錄人',
    signatory: '決議署名',
    useUsual: '填入常用寫法',
    noticeDate: '通知的發文日期',
    separateNames: '姓名之間以頓號分隔',
  },
  en: {
    title: 'Meeting details',
    typedOnce: 'Type these once. The notice, sign-in sheet, minutes and resolution all use them.',
    fixed: 'The grey fields were recorded with the vote and cannot change.',
    body: 'Who meets',
    name: 'Meeting',
    date: 'Date',
    more: 'Time, place, chair, observers (optional)',
    time: 'Time',
    timeExample: 'such as 3 pm',
    place: 'Place',
    presider: 'Chaired by',
    recorder: 'Minutes by',
    contact: 'Contact and phone',
    signatory: 'Resolution signed by',
    requests: 'Last paragraph of the resolution (optional)',
    useUsual: 'Use the usual wording',
    usualRequests: (committee) =>
      `It asks ${committee ?? 'its members'} to carry out the plan and to report on its progress.`,
    noticeDate: 'Notice issued on',
    observers: 'Observers (no vote)',
    separateNames: 'Separate names with commas',
    separator: ', ',
  },
})
