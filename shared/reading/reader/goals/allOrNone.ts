import { oneOf, pattern, withFlags, words } from '../text/patterns.ts'
import type { Span } from '../text/clauses.ts'
import { IN_CLAUSE } from './goalWords.ts'

/** Goals without a figure: something is done for everyone (全覆盖), or never happens (零事故). */

const FULL_COVERAGE = /全覆盖|全覆蓋|(?:覆盖|覆蓋)到?(?:所有|全部|全体|全體)/u
/** 全部安排到位, 全部持上岗证. */
const ALL_IN_PLACE = /全[部数](?:\p{Script=Han}{2}(?:到位|结对)|办[好妥]|持[^，]{1,6}证)/u
const MANNER = words`[在于][^，,。；;]{1,8} 单独 书面 当面 依法 妥善 按[时期] 及时 如期`
const COMPLETION_VERBS = words`
  实现 完成 达标 达到 落实 建立 建成 签订 参加 公开 入会 建会 [答回][复覆] 接受 到位 纳入 合格 持证 办结 兑现
  组建 使用 配备 取得 建档 安装 装上 授予 更换 办理 走访 加[装盖] 投保 参保 参赛 开通 设立 化解 整改 上缴 提交
  上门 送到 搬[进入] 得到 上墙 [办答]复 换新 核实 收齐 报销 回收 [配装修换建][好齐] 安置 调离 [轮培]训 体检 排查`
/** 提案全部按时办结. */
const ALL_COMPLETED = pattern`全[部数]${MANNER}?${COMPLETION_VERBS}`
const EVERY_ONE = words`件件 事事 封封 条条 项项 户户 人人 家家 个个 班班 处处`
/** 件件有答复. Slogans (事事有回音, 处处有笑声) cannot be verified. */
const EVERY_ONE_HAS = pattern`
  (?!事事有回)${EVERY_ONE}${words`有(?!人管|着落|[笑歌]?声) 参加 参与 达标 落实 签订 建 走访 探望 过关 听过`}`
/** 一户不漏, 无一例外. */
const NO_EXCEPTION =
  /每一?[个位名][^，,。；;]{1,14}都不[^，,。；;]{0,6}[失辍]学|一[个户人]不[少落漏]|无一例外/u
const ENCOURAGE = words`推动 鼓励 引导 倡导 提倡 号召 促进 动员`
/** 全员参加, unless it is only encouraged. */
const ALL_STAFF = pattern`
  (?<!${ENCOURAGE})全员${words`学会 掌握 通过 参加 参与 培训 入会 覆盖 签订 达标 轮训`}(?![性的])`
/** 应保尽保. */
const ALL_ELIGIBLE = /应(建|签|帮|入|保|公开|救|报|发|享|参)(?:尽|盡)\1/u
const ALL = oneOf(
  FULL_COVERAGE,
  ALL_IN_PLACE,
  ALL_COMPLETED,
  EVERY_ONE_HAS,
  NO_EXCEPTION,
  ALL_STAFF,
  ALL_ELIGIBLE,
)

const OUTCOMES = words`
  能 要 有 会 得 必须 可 实现 完成 达 参加 参与 参保 投保 持证 建 签 公开 落实 入会 到位 配 订 买 写
  [做吃用喝住添配装]?[上进] 收到 确定 设 得到 享有 顺利 順利`
const SUBUNITS = words`基层 单位 企业 小组 班组 科室 车间 教研组 年级 分会 工会 车队 门店 网点 社区 部门 支部 学校`
const CLASSIFIERS = words`个 位 名 家 户 件 封 项 条 间 所 栋 台 辆 处`
const BENEFITS = [
  /(?:办理|购买|投保|参加)[^，,。；;]{0,12}(?:[险險]|互助|体检)/u,
  /(?:建立|建好|办理|配发|制作)[^，,。；;]{0,12}(?:档案|台账|[卡证册]$)/u,
  /送[去上到][^，,]{0,6}(?:慰问[品金]?|礼[物品包]|蛋糕|[卡券])$/u,
]
const EACH = oneOf(
  // 各分会都要建小家
  pattern`(?:所有|全体|全部|全[校园院厂矿段行站所]教?职工|各个?${SUBUNITS})${IN_CLAUSE}{0,12}(?:都|均)${OUTCOMES}`,
  // 每个班组都配药箱
  pattern`每[一]?${CLASSIFIERS}${IN_CLAUSE}{1,20}都${OUTCOMES}`,
  // 所有新员工加入工会
  /(?:所有|全体|全部)[^，,。；;]{1,14}(?:加入工会|入会)(?![率的])/u,
  // 为全体职工购买意外险
  pattern`[为给](?:全体|所有|全部|每一?[个位名户家])${IN_CLAUSE}{1,8}${BENEFITS}`,
)
/** What people should feel or understand cannot be verified: 每位职工都能感受到温暖. */
const FEELING = oneOf(words`
  本领 感到 感受 希望 机会 信心 体验 (?<!全)体会 享受到 了解 明白 认识 意识 懂得 热爱 成为 看到 发挥 关注
  心中有数 积极 自觉`)
/** 按照应保尽保的原则 names a principle, not a goal. */
const PRINCIPLE = /的(?:原则|方针|理念|精神|局面|氛围|格局)$/u
/** An invitation or a permission commits nobody: 欢迎全员参加, 全体会员均可报名. */
const OFFER =
  /欢迎|[都均](?:可以?|有权|有资格)(?:自[愿由主行]|免费)?(?:参[加与赛选]|报名|申[请报]|提|加入|来|前来|使用)/u

/** Whether a clause commits to something verifiable for everyone or everything. */
export const isAll = (clause: string): boolean =>
  !PRINCIPLE.test(clause) &&
  !OFFER.test(clause) &&
  (ALL.test(clause) || (EACH.test(clause) && !FEELING.test(clause)))

const INCIDENTS = words`
  事故 事件 职业病 中毒 重伤 轻伤 投诉 上访 信访 违纪 违规 违法 差错 差錯 伤亡 傷亡 争议 犯罪 发案 案件 失误
  拖欠(?:\p{Script=Han}{2,8}?(?=为))? 欠薪 举报 纠纷 缺陷 火灾 漏洞 死亡 漏报 违章 感染 人身伤害 损伤 破损
  失泄密 辍学 延误 意外(?!险|伤害|保险) 违[规纪法]\p{Script=Han}{0,8}(?:问题|行为|现象)`
const INCIDENT_KINDS = words`
  较大 重大 特大 大 小 安全 责任 死亡 生产 质量 食品 群体性? 有效 刑事 一切 任何 各类 以上 及 和`
const NOUGHT = /零|(?<![\d.])0/u
const PREVENT = words`杜绝 消灭 消除 不发生 不出现? (?<!尽量|尽可能|尽力)避免 无(?:一[例起宗件])?`
const NOT_EVEN_ONE = [
  /(?:不(?:发生|出现?)|(?:确保|做到)没有)一[个例起宗件名人次]/u,
  /一[个例起宗件名人户](?:也|都)?不(?:能|许|准|得|让|发生)/u,
  /(?<!的钱)一分钱?(?:也|都)?不[欠花拖]/u,
  /不(?:让|拖欠)一[名个户笔分]/u,
  /(?:没有|无)一[名户个人][^，,。；;]{0,14}(?:受处分|受伤|返贫|失学|辍学)/u,
  /无一[件项条][^，,。；;]{0,6}(?:积压|拖延|遗漏)/u,
]
const ZERO = withFlags(
  'g',
  // 不发生一起, 不让一名职工掉队
  NOT_EVEN_ONE,
  // 零事故, but 零事故竞赛 is a name
  pattern`${NOUGHT}[”"」]?${INCIDENT_KINDS}*${INCIDENTS}(?![”"」]?(?:竞赛|活动|班组|示范))`,
  // 事故率为零
  pattern`
    ${INCIDENTS}(?:新增)?(?:病例)?[率数起]*
    (?:${words`为 达到 保持 控制在 降为`}[“"「]?|[“"「])(?:零|(?<=为|在|持|到)0(?![.\d]))`,
  // 零发生
  pattern`${NOUGHT}(?:发生|出现)(?!率)`,
  // 杜绝重大事故
  pattern`${PREVENT}[^，,。；;、]{0,14}?${INCIDENT_KINDS}*${INCIDENTS}(?:的?发生)?(?=$|[，,。；;、])`,
)

/** An entry in a list of zero goals, whatever it names. 零容忍 and 零距离 are attitudes. */
const LISTED_ZERO = /零(?!容忍|距离)(?:(?![和及与的零]|目标)\p{Script=Han}){2,6}/gu

/** The zero goals of a clause: two in 食品零投诉、零工伤. */
export function zeroGoals(clause: string): Span[] {
  const known = [...clause.matchAll(ZERO)]
  const listed = known.length === 0 ? [] : [...clause.matchAll(LISTED_ZERO)]
  const found = listed.length > known.length ? listed : known
  const startOf = (at: number): number => clause.slice(0, at).search(/[^、“「和及与\s]*$/u)
  return found.map(({ 0: text, index }) => ({ start: startOf(index), end: index + text.length }))
}
