import { messages } from '../../../i18n/messages.ts'

/** The voting rule and its editor. */
export const ruleWords = messages({
  'zh-Hans': {
    rule: (sentence: string) => `表决规则：${sentence}`,
    preset: '常用规则',
    presets: {
      committee: '工会委员会',
      school: '学校教代会、会员大会',
      congress: '职工代表大会（过半数）',
      'congress-shanghai': '职工代表大会（上海，半数以上）',
      residents: '居民会议、村民会议',
      'village-representatives': '村民代表会议',
      custom: '自定义',
    },
    source: (source: string) => `出处：${source}。请以本单位现行规定为准。`,
    noSource: '此比例未引用法规，请以本单位的议事规则为准。',
    attendance: '到会的人要',
    noQuorum: '不作要求',
    passing: '同意票要',
    base: '按谁算',
    bases: { eligible: '应到的人', present: '实到的人' },
    secret: '无记名投票，须有监票人',
  },
  'zh-Hant': { presets: { custom: '自訂' }, base: '依誰計算' },
  en: {
    rule: (sentence) => `Rule: ${sentence}`,
    preset: 'Preset',
    presets: {
      committee: 'Committee',
      school: 'School staff congress, members’ meeting',
      congress: 'Workers’ congress (more than half)',
      'congress-shanghai': 'Workers’ congress (Shanghai, at least half)',
      residents: 'Residents’ or villagers’ assembly',
      'village-representatives': 'Village representatives',
      custom: 'Custom',
    },
    source: (source) => `Source: ${source}. Check it against your own current rules.`,
    noSource: 'These shares cite no regulation. Check them against your own rules.',
    attendance: 'Must attend',
    noQuorum: 'no minimum',
    passing: 'Must vote for it',
    base: 'Counted among',
    bases: { eligible: 'those eligible', present: 'those present' },
    secret: 'Secret ballot, with tellers',
  },
})
