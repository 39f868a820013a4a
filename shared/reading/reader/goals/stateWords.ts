import { oneOf, pattern, words } from '../text/patterns.ts'
import { COMMITMENT, DIGIT } from './goalWords.ts'

/** Wording that describes the situation, so that its figures are not goals. */

const HAN = '\\p{Script=Han}'
const BODIES = words`社区 街道 小区 学校 公司 单位 园区 工会 分会`
const HEADCOUNTS = [
  // 社区有居民3000户
  pattern`^(?![^，]*[每各])${HAN}{0,12}${BODIES}有(?![\d关效序力针组责害计步重偿])${HAN}{1,8}${DIGIT}`,
  // 我校教职工96人
  pattern`
    ^(?:今年)?(?:我|本(?!年)|全(?!年))(?![^，]*${words`发展 新增 吸收 招 慰问 培训 走访 表彰 组织`})
    ${HAN}[^，]{0,14}(?:职工|员工|会员|教师)(?:虽然|虽|仅|只)*有?\d+[人名]$`,
  // 青年教师有20人
  pattern`^${HAN}{2,8}(?:者|职工|员工|教师|会员|人员)有\d+[人名]$`,
  // 协会会员120人
  /^(?:协会|工会|学校|公司|医院|社区|全[校会社厂])(?:会员|教?职工|员工|居民)\d+[人名]$/u,
  // 全镇有非公企业80家
  pattern`^${HAN}{0,4}[镇县市区厂校村]上?有(?!\d)${HAN}{1,6}${DIGIT}`,
  // 今年有5位新教师
  pattern`^(?:今年|本学期)有${DIGIT}+[位名人]`,
  // 全校共12个班
  pattern`^(?:其中|全[校厂县市区镇乡省]|全公司|我(?!们要)${HAN}|本校|本会)?(?:有(?![关效序力针组责害])|共)(?!计)`,
  // 住在厂区的有40人, 开放床位300张
  /[会校厂司院会局间]有$|的[^，]{0,6}有\d+多?[人名个户家]$|(?:开放|编制|核定)床位\d/u,
]
/** 其中女职工占四成, 外来员工超过一半. */
const SHARES = [
  pattern`^${HAN}{0,6}${words`人员 教师 职工 员工 青年 女性 老人`}占`,
  pattern`[名人]${HAN}{1,4}中${HAN}{1,6}占|[个名家户人]${HAN}{1,6}中$`,
  words`占地 只占 的占 占[^，]{0,16}(?:分数|考核|考评) 占全`,
  /^(?:女|男|青年|外来)(?:职工|员工|教师|工人)(?:超过|接近|不到)/u,
]
/** 现有, 截至6月底, 下设三个小组. Not 升级现有的3间. */
const AT_PRESENT = words`
  原有 (?<!在|实现|(?:升级|优化|改造|完善|提升|盘活)[^，]{0,8})现有 已有 共有 目前 眼下 ^来自
  [一总]共(?=[\d一二两三四五六七八九]) 现任 (?<!实)现在 下[设辖] 设有 还剩 剩余 截至 截止`
const EARLIER = words`近年 曾 多年 (?<!可)以来(?!的) (?<![较比])上(?:学期|学年|季度)`
const REPORTING_VERBS = words`
  达到 完成 建立 举办 获得 组织 评出 开展 实现 召开 新增 发放 慰问 收到 查出 参加 进行 举行 发展 表彰 走访`
/** 累计培训300人, 走访了12户, 收集到的意见. */
const ACHIEVED = [
  /累计(?!.*(?:[将达]|突破|超过|不少于|不低于))/u,
  /已(?=新建|协调|处理|完成|组织|开展|举办|培训|发展|建立)/u,
  words`成功(?=调解|举办|召开|创建|申报) 获得过 获了 被评为过`,
  pattern`${REPORTING_VERBS}(?:了|过)|都${HAN}{1,2}了$`,
  /[共已](?:征集|收集|征求|收到|梳理|阅读)到?(?=[\d一二三四五六七八九])/u,
  pattern`${words`排查 发现 收集 搜集 整理 征求 徵集 统计 调查 梳理`}(?:到|出)?的`,
]
/** Forecasts and the employer's own hiring: 货运量预计增长8%, 将新招工人60名. */
const FORECASTS = [
  /(?<!会员|[率面度数])预计(?:将|会)?(?:增长|上升|下降|减少|退休[^，的]{0,6}\d+[人名]$)/u,
  pattern`
    将(?:有|会)?(?:再|陆续)?新?[招进增聘][收聘录]?[^，]{0,4}
    ${words`员工 职工 工人 民工 教师 大学生 毕业生`}(?:近|约)?\d+多?[人名]$`,
]
/** 礼堂可容纳300人. Not the size of something to be built: 新建跑道全长400米. */
const DIMENSION = pattern`
  ^(?![^，]*${words`建 修 铺 装 改造 拓宽 疏通`})
  ${HAN}{2,10}(?:全长|总长|可容纳)[约达为]{0,2}\d+(?:\.\d+)?${HAN}{1,3}$`
/** 合唱团有团员38人, 职工231人, 年产啤酒2万吨, 噪声有90分贝. */
const STATISTICS = [
  /[团心]有[\p{Script=Han}、]{1,12}\d+[多余]?[人名]$|^(?:教职工|职工|员工)\d+[多余]?[人名]$/u,
  words`岁以[上下]的\p{Script=Han}{2,4}占 年产 限速 服务(?:居民|人口)[约近]?\d (?:噪声|噪音)有 每[分秒]钟`,
]
/** 最长的3公里, 夏天常在35度以上. */
const EXTREMES = /^最[长短远近大小高低]的?\p{Script=Han}{0,4}\d|(?:温度?|[夏冬]天|常在)[^，]{0,6}\d+度/u
/** 将有两所学校并入, 将有3位同志退休. */
const OUTSIDE_CHANGES =
  /将有[\d一二两三四]+[所个家][^，]{0,8}(?:并入|撤|搬|合并)|将有\d+[人名位][^，]{0,8}退休/u
/** 也不过5人, 每间住6人. */
const SHORTAGES = words`也(?:不过|只有) 还是\d 只有\d 每[间户人][^，]{0,2}住\d`
/** 假设100人参加, 针对…的现状, 活动范围：…, 参加人数约60. */
const PREMISES = [
  /^(?:假设|假定|假如)/u,
  /^(?:针对|鉴于|面对|根据|基于).*的(?:现状|实际|情况|问题|特点|形势)$/u,
  /^[^：:，]{0,10}(?:范围|对象|现状|概况|基本情况|参[加赛与]人数)\s?[:：]/u,
  words`参[加赛与]人数约 其实`,
]
const PRICES_AND_PAGES = words`预算 票价 单价 定价 第\s?\d+\s?页`

export const STATE = oneOf(
  HEADCOUNTS,
  SHARES,
  AT_PRESENT,
  EARLIER,
  ACHIEVED,
  FORECASTS,
  DIMENSION,
  STATISTICS,
  EXTREMES,
  OUTSIDE_CHANGES,
  SHORTAGES,
  PREMISES,
  PRICES_AND_PAGES,
)

const COUNT = /(?:总?人?数)?(?:共有?|有|约|近)*[\d一二两三四五六七八九十百千]+多?/u
const ON_THE_ROLL = words`在[册编岗校园建] 参建 用工 高峰期? 常住 户籍 下[属辖] 直属 入驻`
/** 在册职工300人, 参建单位6家. Captures what is counted. */
const ROLL_COUNT = pattern`^(?:[本我全]${HAN}{1,4})?${ON_THE_ROLL}(${HAN}{0,8}?)${COUNT}[人名位家个户]$`
/** 管理人员40人，…. Captures what is counted. */
export const LEADS_WITH_HEADCOUNT = pattern`
  ^(${HAN}{0,10}${words`人员 队伍 职工 员工 会员 教师 工人 学生 居民`})${COUNT}[人名支位][，,]`
const ACTION = /新|[招吸评奖送]|关[爱心]|看望|休养|救|表彰/u

/** Whether a text only counts who is there. 入驻企业建会6家 does not: it names an action. */
export function isHeadcount(text: string, form: RegExp = ROLL_COUNT): boolean {
  const counted = form.exec(text)?.[1]
  return counted !== undefined && !COMMITMENT.test(counted) && !ACTION.test(counted)
}
