import { oneOf, pattern, words } from '../text/patterns.ts'

/** Vocabulary shared by the goal rules. */

/** One digit or Chinese numeral. */
export const DIGIT = '[\\d一二两三四五六七八九十]'
/** Any character that does not end a clause. */
export const IN_CLAUSE = '[^，,。；;]'

const LEVEL_VERBS = words`
  力争 争取 确保 保证 达到 达 做到 实现 完成 不少于 不低于 不超过 不超過 至少 最少 超过 超過 突破 控制在
  提高到 提升到 提高 提升 提档 升级 降低 下降 降至 增长 增加 减少 减[到至] 净增 净减 压减 压降 压缩 缩短
  上浮 上调 调高 维持 保持 巩固 覆盖 推广到 名额 计划(?!生育|外)`
const FOUNDING_VERBS = words`
  新建 新增 新[开设聘修铺购配] 新发展 新装 再[开建添加设招聘修种铺请] 增设 增开 成立 建立 建成 建设 组建
  创建 设立 设置 开设 开办 开通 开放 开班 结成 打造 争创 创 建 培育`
const RECRUITING_VERBS = words`
  发展 吸纳 吸收 引进 动员 发动 招募 招收 招聘 招 募 录用 竞聘 聘请 邀请 请$ 选派 派出 输送 选举 推选 选树
  选出 评选 评出 挑选 推荐 晋升 授予 命名 表彰 培养 培训 轮训 考取 取得 获得 获(?!胜) 夺得 拿`
const EVENT_VERBS = words`
  举办 举行 召开 开展 组织 安排 集中 碰头 参加 参与 参观 讲授 授课 开好 办好 搞好 做好 上好 办理 办(?!公)
  进行$ 实施$ [开办打搞做评换派添]$ (?<![分搭匹支])配$ 各[设装发聘]$`
const WELFARE_VERBS = words`
  慰问 走访 帮扶 帮助$ 带教 扶持 资助 救助 惠及 带动 服务 联系 结对 介绍 安置 接待 发放 派发 颁发 奖励 捐 献
  拨付 提供 筹集 筹措 募集 募捐 投入 续保 投保 参保 体检 筛查`
const PUBLISHING_VERBS = words`
  撰写 编写 编印 印发 印制 [印摆]$ 出版 出刊 刊发 刊登 发表 播出 录制 拍摄 拍 创作 制作 推出 出 读 写 听 投稿
  上报 报送 上交 提交 交付 征集 收集 提出 (?:职工|(?<![工合操制动写著协运创]))作(?=[一二两三\d]|$)`
const FACILITY_VERBS = words`
  购买 购置 购进 添置 订 送 配备 配置 配齐 [讲挑]$ 协商$ 巡诊 巡视 合办 目标$ 更换 更換 换发 更新 装上 装好
  安装 安裝 加装 修好 维修 修复 修缮 改造 翻新 粉刷 疏通 清理 优化 调整 完善 种植 栽种 种 栽`
const CASEWORK_VERBS = words`
  签订 签约 续签 订立 制定 修订 落实 采纳 调解 化解 处理 解决 解決 受理 答复 办结 抽查 检查 巡查 排查 调研`
const QUOTA_WORDS = words`每人 人均 每年 全年 年内 一年 年度 本年 今年 本学期 学期`

/** Words that make the figure after them a target: 新建书屋6个, 全年2次. */
export const COMMITMENT = oneOf(
  LEVEL_VERBS,
  FOUNDING_VERBS,
  RECRUITING_VERBS,
  EVENT_VERBS,
  WELFARE_VERBS,
  PUBLISHING_VERBS,
  FACILITY_VERBS,
  CASEWORK_VERBS,
  QUOTA_WORDS,
)

/** Starts a clause that names who benefits or takes part: 为30名职工购买保险. */
export const FOR_RECIPIENTS = /^(?:针对|为|对|给|向|帮助|组织|动员)/u

/** Classifiers of physical objects, whose count often follows the noun: 购进机组一套. */
export const OBJECT_UNIT = /^[台套间本册辆张盏口眼块棵副把架部个处座所]$/u

const RAISE_VERBS = words`增[加长]? 提[高升] 上升 发展 成长 壮大 扩[大充展] 延长`
const LOWER_VERBS = words`减少? 缩[减短] 压缩`
/** A change from the present value to a target: 由现有82人增至90人以上. */
export const FROM_TO = pattern`[由从].{1,16}(?:${[RAISE_VERBS, LOWER_VERBS, '[升调]']}[到至为]|降[低至到])|基础上[^，]{1,12}${DIGIT}|\bfrom .{1,40} to \D{0,14}\d|\d.{0,40} (?:from|against|compared) \D{0,20}\d`
