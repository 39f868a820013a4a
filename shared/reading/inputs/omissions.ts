/** What a file can hold that an import leaves out, named in Simplified Chinese, Traditional Chinese and English. */
export const OMISSION_NAMES = {
  header: ['页眉', '頁首', 'Headers'],
  footer: ['页脚', '頁尾', 'Footers'],
  footnotes: ['脚注', '註腳', 'Footnotes'],
  endnotes: ['尾注', '章節附註', 'Endnotes'],
  comments: ['批注', '註解', 'Comments'],
  struck: ['带删除线的文字', '有刪除線的文字', 'Struck-through text'],
  deleted: ['修订中删除的文字', '追蹤修訂中刪除的文字', 'Tracked deletions'],
  hidden: ['隐藏的内容', '隱藏的內容', 'Hidden content'],
  contents: ['目录', '目錄', 'Table of contents'],
  equation: ['公式', '方程式', 'Equations'],
  ruby: ['拼音指南（保留汉字）', '注音標示（保留漢字）', 'Phonetic guides (their base text is kept)'],
  image: ['图片、图表或嵌入对象', '圖片、圖表或內嵌物件', 'Images, charts or embedded objects'],
  cropping: [
    '图片的裁剪（显示完整图片）',
    '圖片的裁剪（顯示完整圖片）',
    'Image cropping (the whole image is shown)',
  ],
  symbol: ['特殊符号（显示为 □）', '特殊符號（顯示為 □）', 'Special symbols (shown as □)'],
  link: ['链接地址（保留文字）', '連結網址（保留文字）', 'Link addresses (their text is kept)'],
  textbox: ['文本框', '文字方塊', 'Text boxes'],
  frame: [
    '单列表格的边框（保留文字）',
    '單欄表格的框線（保留文字）',
    'The frame of a one-column table (its text is kept)',
  ],
  annex: [
    '任务分解表里与正文或金额不一致的文字',
    '任務分解表裡與內文或金額不一致的文字',
    'Words of the task table that differ from the text or from their sum',
  ],
  legacy: [
    '旧格式文件的自动编号、格式、符号和图片。通过样式设置删除线或隐藏的文字会被当作正文，请核对；另存为 .docx 再导入更准确。',
    '舊格式檔案的自動編號、格式、符號和圖片。透過樣式設定刪除線或隱藏的文字會被當作內文，請核對；另存為 .docx 再匯入較準確。',
    'Automatic numbers, formatting, symbols and images of this old format. Text struck or hidden by a style is read as ordinary text: check it, or save as .docx first.',
  ],
} as const

export type OmissionKind = keyof typeof OMISSION_NAMES
/** `text` is the start of what was left out; empty if it has no text. */
export type Omission = { kind: OmissionKind; text: string }

const MAX_EXCERPT = 500

/** Collects omitted content, one entry per kind. */
export class Omissions {
  private readonly texts = new Map<OmissionKind, string>()

  add(kind: OmissionKind, text = ''): void {
    const before = this.texts.get(kind) ?? ''
    if (before.length <= MAX_EXCERPT) this.texts.set(kind, (before + text).replace(/\s+/gu, ' '))
  }

  has(kind: OmissionKind): boolean {
    return this.texts.has(kind)
  }

  /** Keeps the next text from running into the previous one. */
  separate(): void {
    for (const [kind, text] of this.texts) if (!text.endsWith(' ')) this.add(kind, ' ')
  }

  list(): Omission[] {
    return [...this.texts].map(([kind, text]) => ({
      kind,
      text: text.length > MAX_EXCERPT ? `${text.slice(0, MAX_EXCERPT).trim()}…` : text.trim(),
    }))
  }
}
