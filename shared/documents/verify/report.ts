/** A Word file's verdict in words, for the command line and the page. */
import type { Plan } from '#shared/plan/plan.ts'
import { CORRECTION_WORDS } from '#shared/record/adoption/explainCorrections.ts'
import type { DocxVerdict, DifferingPassage, DocumentRegion, UnverifiedReason } from './verifyDocx.ts'

const SIMPLIFIED = {
  same: '一致：这份文件的正文，就是该校验码对应的正文。',
  consistent: '这份文件与它自带的正文一致，但还没有核对校验码。',
  noCode: '任何人都能做出前后一致的文件。请从会议记录或决议上抄下校验码再核对，不要用这份文件页脚里的。',
  differs: (count: number) => `不一致：有 ${count} 处与该校验码对应的正文不同。`,
  inconsistent: (count: number) => `不一致：有 ${count} 处与文件自带的正文不同。`,
  uncheckable: '这份文件无法核对。',
  reasons: {
    'not-docx': '它不是 .docx 格式的 Word 文件。请向工会索取共拟导出的通过稿；PDF、照片和 .doc 都不能核对。',
    'too-large': '文件太大，也许是保存时嵌入了字体。请向工会索取共拟导出的原件。',
    damaged: '文件已损坏。请向工会重新索取。',
    'no-plan':
      '文件里没有供核对的正文：它不是共拟导出的通过稿，或者内容是复制到新文件里的。请向工会重新索取。',
    draft: '它是草案，或是旧版共拟导出的，没有供核对的正文。请工会重新下载通过稿。',
    tracked: '文件里有修订标记。请接受或拒绝全部修订后再核对。',
    'other-code': '校验码不符。请检查是否抄错；如果没有，这份文件就不是该校验码对应的那一份。',
    formatting: '文件里有可能让文字看不见或变样的格式，如白色字、极小的字、深色底纹。请向工会重新索取。',
    'embedded-font':
      '文件里嵌入了字体，共拟无法确认它显示出来的字。WPS 保存时可能自动嵌入，这不表示文件被改过。请在“选项”里取消“将字体嵌入文件”，另存一份，核对并阅读那一份；或向工会索取共拟导出的原件。',
    objects: '文件里有无法比对的内容，如浮动的图形、印章、水印或会自动更新的文字。请向工会重新索取。',
  } satisfies Record<UnverifiedReason, string>,
  places: {
    text: '正文',
    tracked: '修订中删去的文字',
    hidden: '隐藏的文字',
    textbox: '文本框',
    header: '页眉',
    footer: '页脚',
    note: '脚注或尾注',
  } satisfies Record<DocumentRegion, string>,
  adopted: '原文',
  found: '这份文件',
  nothing: '（无）',
  more: (count: number) => `另有 ${count} 处未列出。`,
  notCompared: (lines: string, hasComments: boolean) =>
    `没有核对：${lines}，字体和版式，链接的网址${hasComments ? '，文件里的批注' : ''}。`,
  quote: (lines: readonly string[]) => lines.map((line) => `“${line}”`).join('、'),
  vote: '通过日期和表决结果要用工会的存档凭证核对。',
}

export const VERDICT_WORDS: Record<Plan['lang'], typeof SIMPLIFIED> = {
  'zh-Hans': SIMPLIFIED,
  'zh-Hant': {
    same: '一致：這份檔案的內文，就是該校驗碼對應的內文。',
    consistent: '這份檔案與它自帶的內文一致，但還沒有核對校驗碼。',
    noCode: '任何人都能做出前後一致的檔案。請從會議紀錄或決議上抄下校驗碼再核對，不要用這份檔案頁尾裡的。',
    differs: (count) => `不一致：有 ${count} 處與該校驗碼對應的內文不同。`,
    inconsistent: (count) => `不一致：有 ${count} 處與檔案自帶的內文不同。`,
    uncheckable: '這份檔案無法核對。',
    reasons: {
      'not-docx':
        '它不是 .docx 格式的 Word 檔案。請向工會索取共擬匯出的通過稿；PDF、照片和 .doc 都不能核對。',
      'too-large': '檔案太大，也許是儲存時內嵌了字型。請向工會索取共擬匯出的原件。',
      damaged: '檔案已損毀。請向工會重新索取。',
      'no-plan':
        '檔案裡沒有供核對的內文：它不是共擬匯出的通過稿，或者內容是複製到新檔案裡的。請向工會重新索取。',
      draft: '它是草案，或是舊版共擬匯出的，沒有供核對的內文。請工會重新下載通過稿。',
      tracked: '檔案裡有追蹤修訂。請接受或拒絕全部修訂後再核對。',
      'other-code': '校驗碼不符。請檢查是否抄錯；如果沒有，這份檔案就不是該校驗碼對應的那一份。',
      formatting: '檔案裡有可能讓文字看不見或變樣的格式，如白色字、極小的字、深色網底。請向工會重新索取。',
      'embedded-font':
        '檔案裡內嵌了字型，共擬無法確認它顯示出來的字。WPS 儲存時可能自動內嵌，這不表示檔案被改過。請在「選項」裡取消「在檔案內嵌字型」，另存一份，核對並閱讀那一份；或向工會索取共擬匯出的原件。',
      objects: '檔案裡有無法比對的內容，如浮動的圖形、印章、浮水印或會自動更新的文字。請向工會重新索取。',
    },
    places: {
      text: '內文',
      tracked: '追蹤修訂中刪去的文字',
      hidden: '隱藏的文字',
      textbox: '文字方塊',
      header: '頁首',
      footer: '頁尾',
      note: '註腳或章節附註',
    },
    adopted: '原文',
    found: '這份檔案',
    nothing: '（無）',
    more: (count) => `另有 ${count} 處未列出。`,
    notCompared: (lines, hasComments) =>
      `沒有核對：${lines}，字型和版面，連結的網址${hasComments ? '，檔案裡的註解' : ''}。`,
    quote: (lines) => lines.map((line) => `「${line}」`).join('、'),
    vote: '通過日期和表決結果要用工會的存檔憑證核對。',
  },
  en: {
    same: 'This is the text of that code.',
    consistent: 'The file agrees with itself. No code was checked.',
    noCode:
      'Anyone can make such a file. Take the code from the minutes or the resolution, not from this file’s footer, and check again.',
    differs: (count) =>
      `${count === 1 ? '1 passage differs' : `${count} passages differ`} from the text of that code.`,
    inconsistent: (count) =>
      `${count === 1 ? '1 passage differs' : `${count} passages differ`} from the text that the file carries.`,
    uncheckable: 'This file cannot be checked.',
    reasons: {
      'not-docx':
        'It is not a .docx file. Ask the committee for the adopted Word file; a PDF, photo or .doc will not do.',
      'too-large':
        'It is too large, perhaps because fonts were embedded. Ask the committee for the original.',
      damaged: 'It is damaged. Ask the committee for a new copy.',
      'no-plan':
        'It carries no adopted text: Gongni did not export it, or its words were copied into a new file. Ask the committee for a new copy.',
      draft:
        'It is a draft, or an older Gongni exported it. Ask the committee to download the adopted plan again.',
      tracked: 'It has tracked changes. Accept or reject them all, and check again.',
      'other-code': 'The code does not match. If it was typed correctly, this is not the file of that code.',
      formatting:
        'It has formatting that may hide or distort words, such as white or tiny type or dark shading. Ask the committee for a new copy.',
      'embedded-font':
        'It has an embedded font, so Gongni cannot tell which characters it shows. WPS may embed one when saving; this does not mean that the text was changed. Turn off “Embed fonts in the file”, save a copy, and check and read that copy; or ask the committee for the original.',
      objects:
        'It holds something that cannot be compared, such as a floating shape, a stamp, a watermark or text that updates itself. Ask the committee for a new copy.',
    },
    places: {
      text: 'Text',
      tracked: 'Tracked deletion',
      hidden: 'Hidden text',
      textbox: 'Text box',
      header: 'Header',
      footer: 'Footer',
      note: 'Footnote or endnote',
    },
    adopted: 'Original',
    found: 'This file',
    nothing: '(nothing)',
    more: (count) => `${count} more not shown.`,
    notCompared: (lines, hasComments) =>
      `Not compared: ${lines}, fonts and layout, link addresses${hasComments ? ', the comments in the file' : ''}.`,
    quote: (lines) => lines.map((line) => `“${line}”`).join(', '),
    vote: 'The date and the vote are proved by the committee’s archive record (the bundle).',
  },
}

const MAX_PASSAGES = 50
const MAX_PASSAGE_LENGTH = 5_000

const shortened = (text: string): string =>
  text.length > MAX_PASSAGE_LENGTH ? `${text.slice(0, MAX_PASSAGE_LENGTH).toWellFormed()}…` : text

export type DocxReport = { answer: string; passages: DifferingPassage[]; notes: string[] }

/** Without a code, it repeats nothing from the file that could pass for confirmed. */
export function reportDocx(verdict: DocxVerdict, lang: Plan['lang']): DocxReport {
  const words = VERDICT_WORDS[lang]
  if (verdict.answer === 'uncheckable')
    return { answer: words.uncheckable, passages: [], notes: [words.reasons[verdict.reason]] }
  if (verdict.answer === 'differs') {
    const { length } = verdict.passages
    const passages = verdict.passages
      .slice(0, MAX_PASSAGES)
      .map(({ place, adopted, found }) => ({ place, adopted: shortened(adopted), found: shortened(found) }))
    const answer = words[verdict.codeChecked ? 'differs' : 'inconsistent'](length)
    return { answer, passages, notes: length > MAX_PASSAGES ? [words.more(length - MAX_PASSAGES)] : [] }
  }
  const limits = [words.notCompared(words.quote(verdict.added), verdict.hasComments), words.vote]
  const voided = verdict.isVoid ? CORRECTION_WORDS[lang].voided + (lang === 'en' ? ' ' : '') : ''
  return verdict.codeChecked
    ? { answer: voided + words.same, passages: [], notes: limits }
    : { answer: voided + words.consistent, passages: [], notes: [words.noCode, ...limits] }
}
