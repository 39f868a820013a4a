/** The vocabulary that titles are cut with. It is matched against Simplified text. */
import { pattern, withFlags, words } from '#shared/reading/reader/text.ts'

const VERBS = words`
  开展 组织 举办 举行 召开 开好 参加 评选 评出 表彰 慰问 走访 征集 建立 建成 健全 完善 制[定订] 签订 实施 落实 贯[彻徹] 学习 培训
  宣传 创建 争创 建设 筹备 庆祝 迎接 做好 搞好 抓好 办好 开设 搭建 整理 发放 印发 办理 推[进动行出广廣] 加[强大] 强化 深化
  规范 关[心注] 维护 配合 协助 完成 进行 探索 整合 倡导 弘扬 培[育养] 提供 帮[助扶] 安排 收好 履行 参与 丰富 创新 改善
  开放 调整 讨论 撰写 组建 征求 续保 部署 联合 拿出 重视 检查 公布 审[议查] 选[拔派树] 招募 上[交报] 总结 树立 解决 联系 普及 修订 更[新换] 排查 启动`
/** The things that a committee can say it did. */
const OBJECTS = words`
  活动 (?<![工分协社机体委])会(?![员组干工要]) 赛 比武 练兵 培训 讲座 制度 机制 体系 档案 公开 慰问 体检 休养 保险 [温溫]暖 帮[困扶]
  评[选比议] 调[查研] 研[讨究] 教育 学习 工程 建设 之家 小家 书屋 经费 协商 合同 点子 建议 提案 平台 栏 宣传 换届 检查 福利
  安全 权益 管理 生活 健康 服务 (?<=建立)(?:园区)?工会 典型 方案 计划 指标`
export const VERB = pattern`${VERBS}`
export const STARTS_WITH_VERB = pattern`^${VERBS}`
export const OBJECT = pattern`${OBJECTS}`

const SUBJECTS = words`
  我们 我[会校场厂司局院部系]门? 本[会部]门? (?:学校|校|公司|企业|街道|机关|场|镇|车间|各级?|各单位|各基层|基层)?工会(?:组织|委员会)?`
const MODALS = words`将(?:要|会|于|在)? 要(?![求点素]) 应(?:当|该)?(?![知急用对届]) 会(?![员议长计同务费]) 拟(?![定订出]) 准备(?=在|对|于) 计划(?=在|于|是)是? 必须 需要`
const ADVERBS = words`
  进一步 继续 深入 持续 持久 积极(?![分性]) 认真 切实 大力 努力 [广廣]泛 不断 充分 扎实 全面 精心 着[力重] 全力(?:以赴)? 极力 严格 始终 一如既往 密切(?=关) 尽[力量] 固定
  重点(?=[抓做开]) 最?大?限度 定期 按时 及时 自觉 主动 依法(?!治) 普遍 力争 争取(?!资金|支持) 确保 旗帜鲜明 [因应]地制宜 有计划 适[时当](?:时候)? 创造条件`
const LINKS = words`并且 并以此为契机 并(?![列轨]) 同时 然后 最后 此外 另外 其次 首先 所以 因此 为此 即 [还又既](?=[要将把]) 也 再(?=[有拿]) 和(?=[上下]半年) [另又]?一方面 促使 使(?=每|所有|全体)`
const TIMES = words`
  (?:20|19)[\dx]{2}年度?(?=[我将要工]) [今本全明]年度?(?!终) 本学期 \d{1,2}日(?![游内前]) [上下]半年 到?年[底末内初]前?
  [\d一二三四五六七八九十]{1,2}(?:[-—~至]\d{1,2})?月份?(?:[底初]|[上中下]旬)?前?(?![刊报度])`
/** What precedes the work itself: 下半年我会将, 工会要认真. */
export const LEAD_IN = pattern`
  ^(?:${SUBJECTS}(?=${[MODALS, ADVERBS, LINKS, words`开展 组织(?!建设) 举办 还`]})|${ADVERBS}[地的]?|${MODALS}|坚持(?=${VERBS})|${LINKS}|${TIMES}(?![和与、]))`

/** A clause that gives the setting or the reason. */
export const SETTING = pattern`
  ^(?:${words`
    以 为(?!.{2,12}(?:搭建|提供|办|表演|送)) 围绕 紧紧 根据 按(?:照|[^时]) 随着 结合 针对 本着 由于 作为 立足 聚焦 面[对临] 从 自(?![查身])
    总之 例如 如: 凡 就 只有 其目的 特别是 尤其 对于 在(?!职|线) 坚持[以从] 利用 运用 采[取用] 借助 通过 透过 经过`})|是|的场合$|作为|旨在|离不开|${words`的基础上 相结合 为(?:主题|[载載]体|总?抓手)`}$`
/** A clause that gives the hoped-for effect, or a slogan. */
export const EFFECT = pattern`
  ^${words`
    使 让 促进 增[强进] 提[高升] 激[发励] 调动 营造 发挥 体现 实现 达到 做到 形成 引导 陶冶 活跃 展[示现] 保[证障] 夯实 凝聚 团结 教育[广廣会]
    抓[住好][一二两三四五六]个 [一二两三四五六][个]?到位 服务大局 以此 从而 带动`}|[上]有新|新[局台]|的原则$`

/** A clause that would fit any work: 整合社会资源, 完善条件. */
export const VAGUE = pattern`^(?:${VERBS}|抓)(?:.{0,2}${words`条件 资源 内容 思路 力度 机遇 载体`}|平台|建设)$|^精心组织$`

const CLOCK = /(?:[上下中]午|[早晚]上)?\d{1,2}[:：]\d{2}(?:\s?[-—~～至]\s?\d{1,2}[:：]\d{2})?/u
const EVERY = words`
  每[天日] [每双单隔]周(?:[一二三四五六日](?![次期]))? 每(?:[两二三]个)?月(?:\d{1,2}[日号])? 每个?季度? 每?学期(?=一次) 每学期 每半?年 [一两二]个?(?:月|季度)(?=.{0,2}一[次期])`
/** How often, which a standing arrangement shows beside its title. */
export const FREQUENCY = withFlags(
  'g',
  pattern`${EVERY}(?:[,，、及和]?(?:${CLOCK}|双休日|周末))*(?:一次)?的?`,
)

/** A clause or bracket that gives a detail, which has a field of its own or belongs in the text. */
export const DETAIL =
  /^(?:负责|责任|牵头|经费|预算|费用|地点|时间|活动(?:时间|对象)|由.{1,16}(?:负责|牵头|承办))|(?:负责|牵头)$/u
