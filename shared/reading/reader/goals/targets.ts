import { oneOf, words } from '../text/patterns.ts'
import { type FigureContext, type FigureRule, isBounded } from './figureRule.ts'
import { COMMITMENT, FOR_RECIPIENTS, OBJECT_UNIT } from './goalWords.ts'
import { WELFARE_FUND } from './money.ts'

/** Durations, money and scores are mostly details of a task, so they have stricter rules than counts. */
const MEASURE_UNIT = /^(?:天|小时|分钟|分鐘|分|元|字|万字|米|课时|学时|节|节课|節課)$/u
const PROVIDES = oneOf(words`
  自筹 上(?:好|\p{Script=Han}{0,4}课)$ 开课 收缴 加[装宽固] 清理 推出 录制 挑选 授课 开设 更换 改造 铺 筹集 筹措
  筹募 筹款 募集 募捐 融资 引资 贴息 贷款 争取 发放 投入 拨 捐 创 增 节 补助 资助 救助 慰问 奖励 完成 投资 疏通
  铺设 修建 安装 新建 创收 节约 节支 培训 听课 讲课 [讲上]满 拿出 划出 出资 注入 筹(?![备划建]) 少[用花] 阅读
  撰写 读书`)
const OPEN_PER_YEAR =
  /(?:全年|每年|一年)\p{Script=Han}{0,4}(?:开放|开门|服务|接待|值[班守]|坐[班诊]|授课|学习|辅导|练习|驻点)$/u
/** Two characters that start a clause are usually a verb: 放映20场电影. */
const LIKELY_VERB = /(?:^|[、和])(?:(?![各每有为是分含括由共到在第等从按与及跟的约])\p{Script=Han}){2}$/u
/** Follows a figure that is the subject: 两家企业建立…, 一至两个班组被评为…. */
const ACHIEVES = oneOf(words`
  被 [装换][上好] [完竣]工 投用 建立 达到 达标 获得 荣获 争创 创成 评为 通过 完成 实现 [建办]起来 谈妥 更新完
  拿到 成为 参加 创建成 建成 修好 入会 签订 进行 开展 安装 更换`)
/** These two surround the figure in 对成绩较好的20个小组，给予奖励. */
const FOR_SELECTED = /(?<![针面相应反绝])[对为给向][^，,]{2,10}的$/u
const REWARDS = /(?:给予|进行)[^，,。；;]{0,16}(?:奖励|表彰|慰问|补助|资助|帮扶)/u

const COMMITTED: FigureRule = {
  name: 'verb of commitment',
  example: '新建书屋6个',
  matches: ({ before }) => COMMITMENT.test(before),
}

const MEASURES: FigureRule[] = [
  {
    name: 'funds or lessons provided',
    example: '安排帮扶资金5万元',
    matches: ({ unit, before }) =>
      (unit === '元' && WELFARE_FUND.test(before)) ||
      (/^[节節]/u.test(unit) && /举办|举行|赛课/u.test(before)) ||
      PROVIDES.test(before),
  },
  {
    name: 'level or increase',
    example: '补贴上调200元',
    matches: ({ unit, before }) =>
      /(?:达到|达|[提升]高?到|涨到|调到|缩短[到至为]|增至|拿到|考到)$/u.test(before) ||
      (/^[分元]$/u.test(unit) && /(?:[提升增][高升加]|上调|调高)$/u.test(before)),
  },
  {
    name: 'bounded measure',
    example: '满意度95分以上',
    matches: ({ figure, before, clause }) =>
      isBounded(figure) &&
      (/(?:[率度]|平均分)在?$/u.test(before) || COMMITMENT.test(clause) || /[≥≧⩾≤≦⩽]/u.test(clause)),
  },
  {
    name: 'time open in a year',
    example: '棋牌室全年开放200天',
    matches: ({ before }) => OPEN_PER_YEAR.test(before),
  },
]

const PERCENTAGES: FigureRule[] = [
  COMMITTED,
  {
    name: 'rate',
    example: '入会率95%',
    matches: ({ clause, intended }) =>
      intended || /率|面|度|占|达|完成|实现|覆盖|以上|比例|增|降|减|节/u.test(clause),
  },
  {
    name: 'all of them',
    example: '方案100%提交教代会',
    matches: ({ figure, after }) => figure.value === 100 && /^(?!的)\p{Script=Han}/u.test(after),
  },
]

const COUNTS: FigureRule[] = [
  COMMITTED,
  {
    name: 'bounded or intended',
    example: '图书500册以上',
    matches: ({ figure, intended }) => intended || isBounded(figure),
  },
  {
    name: 'count ends the clause',
    example: '放映露天电影20场',
    matches: ({ figure, unit, before, after }) =>
      /^(?:、|[（(]|$)/u.test(after) &&
      /\p{Script=Han}{3}/u.test(before) &&
      (/[\d十百千]/u.test(figure.written) || OBJECT_UNIT.test(unit)),
  },
  {
    name: 'digits after a verb',
    example: '放映20场电影',
    matches: ({ figure, before, after }) =>
      /\d/u.test(figure.written) &&
      ((after !== '' && LIKELY_VERB.test(before)) || /抓好$|^(?:推[进动]|启动|实施)/u.test(before)),
  },
  {
    name: 'subject that achieves',
    example: '12个项目的任务如期完成',
    matches: ({ before, after, rest }) =>
      (ACHIEVES.test(after) && before.length <= 12) || (/任务/u.test(after) && /完成/u.test(after + rest)),
  },
  {
    name: 'recipients',
    example: '为30名职工购买保险',
    matches: ({ before, after, clause, rest }) =>
      (FOR_SELECTED.test(before) && REWARDS.test(after + rest)) ||
      ((FOR_RECIPIENTS.test(clause) || /[对为给向在让帮与同](?:全部|所有|全体)?$/u.test(before)) &&
        (ACHIEVES.test(after) || COMMITMENT.test(after + rest))),
  },
]

/** Reasons why a figure is a goal, unless an exclusion applies. Those for its kind of unit are tried in order. */
export const TARGET_RULES = [...new Set([...MEASURES, ...PERCENTAGES, ...COUNTS])]

/** The name of the first rule that accepts a figure; null if none does. */
export function targetOf(context: FigureContext): string | null {
  const { unit } = context
  const rules =
    unit === '' ? [COMMITTED] : unit === '%' ? PERCENTAGES : MEASURE_UNIT.test(unit) ? MEASURES : COUNTS
  return rules.find(({ matches }) => matches(context))?.name ?? null
}
