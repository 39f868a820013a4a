/**
 * What the lines that a web page puts around a plan look like, in Simplified characters. Import removes them, so a
 * line that a plan could have too (时间：…, 来源：工会经费, 制作二维码) counts only in the right place.
 */
import { memoize } from '#shared/plan/lib/memoize.ts'
import { pattern, withFlags, words } from '../reader/text.ts'

const COLON = String.raw`\s?[:：]\s?`
const FILE_TYPE = words`docx? word wps pdf txt pptx? xlsx?`
const ISO_DAY = /\d{4}[-/.]\d{1,2}[-/.]\d{1,2}/u

/** Links and buttons that only a site has. */
const CONTROLS = words`
  (?:网站|设为|返回)首页 加入收藏 收藏本[站页文] [网站][站点]地图 友情链接 返回(?:顶部|列表|目录|上一页) 打印(?:[本此][页文]|文章)
  关闭(?:窗口|本页) 全文(?:下载|预览) 下载(?:本文|文档|全文)(?:原格式)? (?:立即|点击|免费)下载(?:文档|全文|本文)? 一键复制
  复制全文 (?:展开|阅读|查看)(?:全文|更多|剩余\S{0,6}) (?:继续|免费){2}阅读 分享赚钱 [上下]一页
  back\sto\stop skip\sto\s(?:main\s)?content print\sthis\spage share\sthis(?:\spage)?`
/** A plan could have these as headings or tasks. */
const LINKS = words`
  首页 关于我们 联系我们 (?:版权|免责)声明 隐私(?:政策|声明) (?:用户)?登录 注册 手机版 无障碍(?:浏览|阅读)? 长者模式 繁体版?
  收藏 举报 分享 打印 关闭 返回 搜索 下载 点赞 更多 二维码 继续阅读
  home log\s?in sign\s(?:in|up) about\sus contact\sus site\s?map privacy\spolicy terms\sof\s(?:use|service)`
const CONTROL = withFlags('i', pattern`^${CONTROLS}$`)
const MENU_ENTRY = withFlags('i', pattern`^${[CONTROLS, LINKS]}$`)
const SEPARATOR = /[|｜丨/·•【】[\]>»›]+|(?<![a-z])\s+|\s+(?![a-z])/iu
const MAX_MENU_ENTRY = 20

/** A row of links: mostly known ones, or short names that begin with the home page. */
function isMenu(line: string): boolean {
  const entries = line.split(SEPARATOR).filter(Boolean)
  const known = entries.filter((entry) => MENU_ENTRY.test(entry)).length
  const startsAtHome =
    /^(?:网站)?首页$|^home$/iu.test(entries[0] ?? '') && (entries.length > 2 || /[>»›]/u.test(line))
  return (
    (known > 1 && 2 * known > entries.length) ||
    (startsAtHome && entries.slice(0, -1).every(({ length }) => length <= MAX_MENU_ENTRY))
  )
}

const BREADCRUMB = pattern`^(?:您|你)?(?:现在|当前|所在)*的?位置${COLON}.*(?:首页|主页|[>»›→])|^you are here\b`
const PUBLISHED = [
  pattern`(?:发布|发表|更新|录入|添加|上传)(?:时间|日期|于)\s?[:：]?\s?${ISO_DAY}`,
  pattern`^(?:本文|全文)(?:共|约)\s?\d+\s?字|\d\s发布于\p{Script=Han}{2,4}$`,
  pattern`^(?:文章|信息|本文)?(?:来源|出处)${COLON}(?:\S{0,12}(?:网站?|网络|文库|公众号|本站|原创|未知))(?:$|\s)`,
  pattern`^字[体号]\s?[:：]?[\s【[]*[大小][\s|]*中[\s|]*[大小]`,
]
const OTHER_PAGES = [
  /^[【[]?[上下]一[篇条](?:文章)?[】\]]?\s?[:：]|^[上下]一篇/u,
  /(?:^[【[]?|[】”划案结点]的?)相关(?:文章|范文|推荐|热词)[】\]]?[:：]?$|^(?:猜你喜欢|热门(?:文章|推荐|排行|标签|搜索|下载|范文)|最新文章)[:：]?$/u,
  /^更多(?:[>»…]|(?:相关|精彩|热门)\S{0,6}(?:文章|范文|内容|推荐))|^分享到(?:[:：]|$)/u,
]
const DOWNLOADS = [
  /下载后(?:即)?可(?:直接)?(?:编辑|修改|使用|打印)|下载积分|已阅读\s?\d+\s?页|还剩\s?\d+\s?页/u,
  pattern`^(?:[-•·]\s?)?文[档件](?:大小|页数)${COLON}\d`,
  pattern`^[（(【[]?(?:温馨提示${COLON})?[本此该]?(?:文档|文章|范文)(?:下载)?的?
    (?:格式\s?[为是:：]\s?\.?${FILE_TYPE}|[均都]?[为是]?\s?\.?${FILE_TYPE}\s?(?:文档|文件)?(?:格式|版本?))
    (?:[，,。；;！!\s]\s?[^，。；;！!]{0,12}(?:编辑|修改|下载|使用|打印))*[)）\]】。！!]*$`,
]
const COPYRIGHT =
  /^(?:版权[声说]明|免责声明).*(?:本[站网文]|网友|用户|网络)|^(?:版权所有|copyright\b|©)|版权所有$|ICP[备证]|公网安备|all rights reserved/u
const SOURCE_LINK = /(?:本文|原文|转载|本站)[^，。]{0,6}(?:https?:\/\/|www\.)/u

const MAX_BAR = 100
const BAR = withFlags('i', BREADCRUMB, PUBLISHED, OTHER_PAGES, DOWNLOADS, COPYRIGHT, SOURCE_LINK)

/** A site speaks to its visitors: an editor's pitch, or the terms of a document library. */
const SITE_NOTE = withFlags(
  'i',
  /小编[^，。]{0,6}(?:[为给帮和](?:大家|[您你])|整理|[收搜]集|推荐|带来)|[跟和随]着?小编/u,
  /范文(?:网|大全|站)|转载请注明|如有侵权.{0,10}(?:联系|删除|告知)|[由为系]用户(?:上传|提供)|由网友(?:上传|提供|贡献|投稿)/u,
  /(?:下面|以下)[^，。]{0,12}[为给](?:大家|您|你)[^，。]{0,4}(?:整理|收集|搜集|分享|带来)/u,
  /本站(?:所有|全部)?(?:资源|文档|文章|内容)|本文(?:来源|来自|转载|地址|链接)|版权归原作者/u,
  /下载(?:本?文档|本?资源)[前后]|(?:文档|资源|内容)[^。]{0,12}侵[犯害][^。]{0,4}[您你]的/u,
  /(?:文档|预览|下载)[^。]{0,40}(?:退款|联系客服)|(?:平台|本站)(?:不提供|仅提供|不承担|不保证)/u,
)
/** Said in a sample's introduction, but possibly also within a plan. */
const PITCH =
  /供大家(?:参考|借鉴|学习)|欢迎(?:大家)?(?:阅读|借鉴|参考|下载)|希望(?:能够?|可以)?(?:对(?:大家|[您你])有所?帮助|帮助?到(?:大家|[您你])|(?:大家|[您你])喜欢)/u
const MAX_NOTE = 300

/** A longer line is a paragraph of the plan if the note is only its last sentence. */
const opensWithNote = (line: string): boolean => SITE_NOTE.test(line.split(/[。！!]/u, 1)[0] ?? '')

/** Clutter wherever it is. */
export const isAlwaysClutter = memoize(
  (line): boolean =>
    line.length <= MAX_NOTE &&
    (opensWithNote(line) ||
      (line.length <= MAX_BAR && (BAR.test(line) || isMenu(line) || CONTROL.test(line)))),
)

const BYLINE = words`作者 来源 (?:责任)?编辑 发布[者人] 上传者 推荐度 阅读 字数 栏目 分类`
const HEAD_LINE = withFlags(
  'i',
  pattern`(?:^|\s)(?:浏览|点击|访问|下载|阅读)(?:次数|量|数)\s?[:：]?\s?\d+\s?次?(?:$|\s)|(?:浏览|点击|人气)${COLON}\d`,
  pattern`${ISO_DAY}\s+\d{1,2}:\d\d:\d\d`,
  pattern`^[（(]?(?:发布|发表|更新|录入|添加|上传)(?:时间|日期|于)\s?[:：]?\s?\d{4}年`,
  pattern`${BYLINE}\s?[:：\d].*${BYLINE}\s?[:：\d]|^(?:浏览|阅读|点击)\s?[:：]?\s?\d+\s?次?$`,
  pattern`^(?:[-•·]\s?)?(?:格式${COLON}\.?${FILE_TYPE}|大小${COLON}[\d.]+\s?[KM]B?|(?:页数|id)${COLON}\d+页?|约\s?[\d.]+\s?(?:千字|万字|页))$`,
  pattern`^(?!附)[^，。；]{4,60}\.(?:docx?|pdf|wps)$|^(?:文档|资源)(?:简介|描述|介绍)$`,
)
const MARGIN_LINE = withFlags(
  'i',
  pattern`^[（(【[]?(?:责任编辑|文章来源|信息来源)${COLON}|^第\s?\d+\s?页\s?[,，/]?\s?共\s?\d+\s?页$`,
  /^(?:微信)?扫一扫\S{0,12}(?:手机|本页|当前页|分享)/u,
  /^(?:https?:\/\/|www\.)\S+$/u,
)

/** Clutter before the plan's first sentence. */
export const isHeadClutter = (line: string): boolean =>
  line.length <= MAX_BAR && (HEAD_LINE.test(line) || MARGIN_LINE.test(line))

/** A site's introduction to a sample. It has sentences, but the plan has not begun. */
export const isIntroduction = (line: string): boolean =>
  line.length <= MAX_NOTE &&
  (SITE_NOTE.test(line) || (PITCH.test(line) && /范文|范例|模板|本文|[收搜]集|整理了?的|篇/u.test(line)))

/** Clutter after the plan's last sentence. */
export const isFootClutter = (line: string): boolean =>
  line.length <= MAX_BAR && (MARGIN_LINE.test(line) || (PITCH.test(line) && /^以上|范文/u.test(line)))

const LABELLED = pattern`^[（(【[]?(?:${BYLINE}|标签|关键[词字]|投稿|审核)${COLON}.{0,30}$`
const BUTTON = pattern`^(?:[-•·]\s?)?(?:${LINKS}|温馨提示[:：]?|\d*\s?/\s?\d+)$`

const HEAD_NEIGHBOUR = withFlags(
  'i',
  LABELLED,
  BUTTON,
  pattern`^(?:(?:时间|日期)${COLON})?${ISO_DAY}(?:\s+\d{1,2}:\d\d)?$`,
)
const FOOT_NEIGHBOUR = withFlags(
  'i',
  LABELLED,
  BUTTON,
  pattern`^(?:主办|承办|地址|邮编|(?:联系)?电话|传真|邮箱|技术支持|网站标识码)(?:单位)?${COLON}`,
)

/** Clutter only next to other clutter, before the plan's first sentence. */
export const isHeadNeighbour = (line: string): boolean => line.length <= MAX_BAR && HEAD_NEIGHBOUR.test(line)

/** Clutter only below other clutter, after the plan's last sentence. */
export const isFootNeighbour = (line: string): boolean => line.length <= MAX_BAR && FOOT_NEIGHBOUR.test(line)
