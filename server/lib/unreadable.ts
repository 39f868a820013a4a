import type { Unreadable } from '#shared/reading/inputs/decode.ts'

/** Why a file cannot be read and what to do, in Chinese and English. */
export const WHY_UNREADABLE: Record<Unreadable, (file: string) => [zh: string, en: string]> = {
  empty: (file) => [`${file} 里没有文字。`, `${file} contains no text.`],
  'too-large': (file) => [
    `${file} 太大（超过 10 MB，或解开后太大）。请只保留计划的文字。`,
    `${file} is too large (over 10 MB, or too large unpacked). Keep only the plan’s text.`,
  ],
  'too-long': (file) => [
    `${file} 超过 5 万段。请只保留计划。`,
    `${file} has over 50,000 paragraphs. Keep only the plan.`,
  ],
  'old-word': (file) => [
    `${file} 是无法读取的旧格式 Word、Excel 或 WPS 文件。请另存为 .docx 或 .xlsx。`,
    `${file} is in an old Word, Excel or WPS format that cannot be read. Save it as .docx or .xlsx.`,
  ],
  protected: (file) => [
    `${file} 有密码。请打开它，去掉密码后另存。`,
    `${file} is password-protected. Save a copy without the password.`,
  ],
  broken: (file) => [
    `${file} 已损坏，打不开。请用 Office 或 WPS 打开并另存为 .docx 或 .xlsx。`,
    `${file} is damaged. Open it in Office or WPS and save it as .docx or .xlsx.`,
  ],
  pdf: (file) => [
    `${file} 是 PDF。请打开它，复制文字，存为 .txt；扫描件请先识别文字。`,
    `${file} is a PDF. Copy its text into a .txt file; a scan needs text recognition first.`,
  ],
  ofd: (file) => [
    `${file} 是 OFD 版式文件。请用 WPS 或 OFD 阅读器打开，复制文字，存为 .txt。`,
    `${file} is an OFD file. Open it in WPS or an OFD reader, and copy its text into a .txt file.`,
  ],
  picture: (file) => [
    `${file} 只有图片，没有文字。请改用 Word 或 Excel 原稿，或先识别文字，存为 .txt。`,
    `${file} has only pictures and no text. Use the Word or Excel original, or run text recognition first.`,
  ],
  'invalid-csv': (file) => [
    `${file} 里有未配对的引号。请补上，或另存为 .xlsx。`,
    `${file} has an unclosed quotation mark. Close it, or save the file as .xlsx.`,
  ],
  'too-many-cells': (file) => [
    `${file} 的表格太大（超过 100 列或 5 万个单元格）。请只保留计划。`,
    `${file} has over 100 columns or 50,000 cells. Keep only the plan.`,
  ],
  'invalid-json': (file) => [
    `${file} 不是共拟导出的 JSON，或已损坏。请重新导出。`,
    `${file} is not a Gongni JSON export, or is damaged. Export it again.`,
  ],
  'newer-json': (file) => [
    `${file} 由更新版本的共拟导出。请先升级。`,
    `${file} was exported by a newer version of Gongni. Upgrade first.`,
  ],
  'not-text': (file) => [
    `${file} 不是文本、Word 或 Excel 文件。请另存为 UTF-8 的 .txt。`,
    `${file} is not a text, Word or Excel file. Save it as UTF-8 .txt.`,
  ],
}
