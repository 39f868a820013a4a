import { toSimplified } from '../phrases/toSimplified.ts'

/** 重要节日：3月12日植树节；…: days that a month has, and nothing to be done. */
export const HOLIDAY_LIST = /^(?:重要|主要|本月|相关|传统)?(?:节日|纪念日|节庆日?)\s?[:：]/u

/** What was done, and dates of documents: no undertakings. */
export const PAST =
  /(?<![较比]|公布|公开|通报|总结|审[计议查核]|清[理算])(?:去年|上年|往年)(?!第|的?(?:成绩|水平|基础|名次))|[做办开搞]过|(?:只|仅|才)完成|(?:问卷|调查|统计|数据)显示|曾|(?<!少)上一次(?!性)|^经[^，,]{2,20}(?:讨论|研究|审议|同意|批准)|已于|已经|已(?=新建|协调|处理|完成|组织|开展|举办|培训|发展|建立|提出)|年来|(?<!可)以来|成立于|(?:会议|大会|理事会|董事会)(?:决议|通过)$|(?:来源|作者|发布)(?:时间|日期|者|人)?[:：]\s?\d|(?:日期|时间)[:：]\s?\d{4}[-./年]|(?:来源|作者|编辑)[:：]|\d{4}年\d{1,2}月.{0,24}(?:下发|印发|出台)|浏览|出生|[^，]{2}了(?:一|两|三|\d)|仅需|免费使用|如期举行|(?:顺利|成功|圆满)(?:举行|召开|结束|闭幕|落幕)|如下|这些(?:活动|工作|事)|以下(?:是|几|各|工作|方面|计划|措施|任务|安排|内容|[一二三四五六七八九十])|\b(?:agreed|adopted|elected|incorporated|founded|(?<!be )held|was|were|last year|since)\b|^(?:last )?(?:this (?:will|is|list|plan|calendar|checklist|document)\b|revised|updated|posted|published|effective|modified)\b/iu
/** 将于5日举行比赛，现将安排如下: what follows is announced as well. */
const LEADS_ON = /[，,](?:现|有关|具体)[^，,]{0,16}如下[:：]?$/u
/** ，争取3月底前完成: where a sentence turns to what is to come. */
const TURNS =
  /(?<=[，,])(?=(?:现|并|但|还)?(?:今年|明年|将|拟|力争|争取|确保|计划|要求|预计|准备|\d{1,2}月[上中下旬底末初]{0,2}之?前))/gu

/** What PAST looks for is no longer. */
const LONGEST_PAST = 40

/** Where a sentence begins to undertake something: at 0, behind what it tells of before (此事已经启动，争取3月底前完成), or null for nowhere. */
export function futureStart(plain: string): number | null {
  if (!PAST.test(plain.replace(LEADS_ON, ''))) return 0
  let from: number | null = null
  // From the last turn back, so that nothing is looked at twice (RULES R7).
  for (const { index } of [...plain.matchAll(TURNS)].toReversed()) {
    if (PAST.test(plain.slice(index, (from ?? plain.length) + LONGEST_PAST))) break
    from = index
  }
  return from
}

export const DOCUMENT_DATE =
  /[谨敬][启上]\s?\d{2,4}\s?年|(?:发|文|字|令|届|号)[〔[(（](?=[\dxX×*＊_〇二])|^[^:：—–~～至-]{0,16}?(?:\d{4}|1[01]\d|[二〇零○0oO一三四五六七八九]{2,4})\s?年.{1,3}月(?:.{1,3}[日号])?(?:印发|制定|制订|修订|通过|公布|讨论通过)?$|^[^，,。；;《]{0,24}关于[^，,。；;》]{4,60}的(?:通知|公告)|^\d{4}年\d{1,2}月(?:\d{1,2}日)?\s+\p{Script=Han}{0,20}(?:工会|委员会|学校|小学|中学|幼儿园|医院|公司)$|^[^，,。；;：:]{2,30}(?:工会|委员会|学校|小学|中学|幼儿园|医院|公司)\s+(?:20[\dxX×]{2}|[xX×]{2,4})年{1,2}\s?[\dxX×]{1,2}月/u
/** 进行了, 发放了: what was done; a text that says so again and again tells of the past. */
const DONE =
  /(?:进行|举行|召开|举办|开展|组织|参加|发放|给予|获得|取得|完成|建立|成立|评选|表彰|慰问|走访|制定|修订|献上|实现|启动|推出|开通|下发|出台|形成|获评|利用[^，。；]{1,12}进行)了/gu
const WILL = /将|(?<!模)拟|力争|争取|确保|计划|(?<![主重需必首纲摘概])要(?!求|点|素)/u
const OFTEN = 2
/** Whether a paragraph tells of what was done, as often as `least`. */
export const isPastReport = (text: string, least = OFTEN): boolean => {
  if (!text.includes('了')) return false
  const plain = toSimplified(text)
  return (plain.match(DONE)?.length ?? 0) >= least && !WILL.test(plain)
}

/** 上半年新建工会6家。下半年重点做好以下工作：, …。结合实际，制定下半年计划。: what the first half brought, before the second is led up to. */
const FIRST_HALF =
  /^(?:今年|\d{4}年)?上半年.*。(?=[^。]{0,30}下半年[^。]{0,40}(?:以下|如下)[^。]{0,20}。?$|(?:根据|结合|按照|围绕|为|现)[^。月]{0,50}(?:制[定订]|拟[定订]|提出|安排)[^。]{0,12}下半年[^。]{0,12}(?:计划|安排|打算|要点|方案|意见)[^。]{0,6}。?$)/u
/** How much of a text tells of what was done before the time that its plan is for. */
export const recapLength = (plain: string): number => FIRST_HALF.exec(plain)?.[0].length ?? 0
