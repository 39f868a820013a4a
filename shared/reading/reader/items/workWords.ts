import { pattern, withFlags, words } from '../text/patterns.ts'
import { toSimplified } from '../text/toSimplified.ts'

export const EVENT_VERBS = words`慰问 组织 召开 举办 举行 开展 参加 评选 表彰 迎接 走访 配合 协助 完成 做好`
export const EVENT_NOUNS = words`
  会 赛 展 节 活动 沙龙 讲座 培训 检查 筹备 慰问 总结 颁奖 体检 评[选比] 演出 典礼 仪式`
const OTHER_VERBS = words`
  制[定订] 整理 征集 发放 办理 落实 推进 建立 学习 宣传 庆祝 参观 启动 进行 安排 收缴 上报 签订 看望 审[议查核] 加强`
const OTHER_NOUNS = words`会议 考试 测试 演练 教育 研讨 调研 交流 [春秋]游 联欢 评估 考核 选举 换届`
const ENGLISH = words`
  hold organi[sz]e submit plan prepare review elect send attend visit run draft meeting workshop training`

/** 组织部 is a body. */
const ACTION = pattern`${[EVENT_VERBS, OTHER_VERBS]}(?![部处科委]|人员|单位)..`
/** So is 校工会. */
const WORK = withFlags(
  'i',
  ACTION,
  pattern`..${[EVENT_NOUNS, OTHER_NOUNS]}(?<!(?:工|分|协|委员|学生|委)会)(?=$|[\s\p{P}])`,
  pattern`\b${ENGLISH}\b`,
)

/** Whether a text sounds like a piece of work, unlike a name, a place or a figure. */
export const soundsLikeWork = (text: string): boolean => WORK.test(toSimplified(text.slice(0, 200)))

export const startsWithAction = (simplified: string): boolean => simplified.search(ACTION) === 0

/** Whether a text has a verb and its object (召开职代会), unlike a label (民主管理). */
export const isAction = (text: string): boolean => ACTION.test(toSimplified(text.slice(0, 200)))
