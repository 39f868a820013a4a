/**
 * Congresses, five-year plans and laws, as of `CHECKED`. Months are `YYYY-MM`. Extend it after each congress.
 * Most laws were checked against published texts; the dates of older congresses and plans, three repeals and four titles
 * were not.
 */

export const CHECKED = '2026-12'

/** Each term with the month it began, oldest first. It is past once the next has begun. */
export type Terms = readonly (readonly [name: string, since: string])[]

export const PARTY_CONGRESSES: Terms = [
  ['十五', '1997-09'],
  ['十六', '2002-11'],
  ['十七', '2007-10'],
  ['十八', '2012-11'],
  ['十九', '2017-10'],
  ['二十', '2022-10'],
]

export const UNION_CONGRESSES: Terms = [
  ['十三', '1998-10'],
  ['十四', '2003-09'],
  ['十五', '2008-10'],
  ['十六', '2013-10'],
  ['十七', '2018-10'],
  ['十八', '2023-10'],
]

export const FIVE_YEAR_PLANS: Terms = [
  ['十一', '2006-01'],
  ['十二', '2011-01'],
  ['十三', '2016-01'],
  ['十四', '2021-01'],
  ['十五', '2026-01'],
]

const CIVIL_CODE = [
  '婚姻法',
  '继承法',
  '民法通则',
  '收养法',
  '担保法',
  '合同法',
  '物权法',
  '侵权责任法',
  '民法总则',
]

/** Titles without 中华人民共和国, with the month of their repeal and what governs the matter since. */
export const REPEALED_LAWS: readonly (readonly [title: string, since: string, successor: string])[] = [
  ['治安管理处罚条例', '2006-03', '治安管理处罚法'],
  ['企业职工奖惩条例', '2008-01', '劳动合同法'],
  ['女职工劳动保护规定', '2012-04', '女职工劳动保护特别规定'],
  ['行政监察法', '2018-03', '监察法'],
  ...CIVIL_CODE.map((title) => [title, '2021-01', '民法典'] as const),
]

/** Each real title with the titles that are mistaken for it. */
export const MISNAMED_LAWS: Readonly<Record<string, readonly string[]>> = {
  中国工会章程: ['中华人民共和国工会章程', '中华全国总工会章程', '全国工会章程'],
  中华人民共和国工会法: ['中国工会法', '中华人民共和国公会法', '公会法'],
  中华人民共和国劳动法: ['中国劳动法', '劳动保护法', '劳动保障法'],
  妇女权益保障法: [
    '妇女权益保护法',
    '妇女职工权益保障法',
    '女职工权益保障法',
    '妇女保护法',
    '妇女儿童权益保障法',
    '妇女儿童权益保护法',
  ],
  女职工劳动保护特别规定: [
    '女职工劳动保护条例',
    '女职工特殊劳动保护条例',
    '女职工劳动保护特殊规定',
    '女职工特别保护规定',
    '女职工保护法',
    '女职工劳动保护法',
  ],
  未成年人保护法: ['未成年保护法', '未成年人权益保护法', '青少年保护法'],
  老年人权益保障法: ['老年人权益保护法', '老年人保护法'],
  残疾人保障法: ['残疾人保护法', '残疾人权益保障法'],
  安全生产法: ['生产安全法'],
  职业病防治法: ['职业病防护法', '职业病预防法'],
  劳动争议调解仲裁法: ['劳动争议仲裁法', '劳动争议调解法', '劳动争议处理法', '劳动仲裁法'],
  社会保险法: ['社会保障法'],
  工伤保险条例: ['工伤保险法'],
  职工带薪年休假条例: ['职工带薪休假条例', '职工年休假条例'],
  企业民主管理规定: ['企业民主管理法'],
  学校教职工代表大会规定: ['学校教职工代表大会条例'],
  新时代公民道德建设实施纲要: ['全民道德纲要', '公民道德实施纲要'],
}
