import type { Unreadable } from '#shared/reading/inputs/decode.ts'
import { OMISSION_NAMES, type OmissionKind } from '#shared/reading/inputs/omissions.ts'
import { messages } from '../../i18n/messages.ts'
import { joined, plural } from '../../i18n/readings.ts'

/** Why an import failed: an unreadable file, a timeout (`too-much`), or an internal error. */
export type ImportProblem = Unreadable | 'too-much' | 'failed'

const englishList = new Intl.ListFormat('en-GB')

export const importWords = messages({
  'zh-Hans': {
    title: '导入计划',
    intro: '打开 Word、WPS、Excel 或文本文件，或直接粘贴计划的文字。',
    paste: '计划的文字',
    placeholder: '在这里粘贴，例如去年的工作计划…',
    open: '打开文件…',
    drop: '也可以把文件拖到这里',
    file: (name: string, characters: number | null) =>
      characters === null ? name : `${name}（${characters.toLocaleString('zh-CN')} 字）`,
    another: '改为粘贴文字',
    reading: '正在识别…',
    opening: '正在读取文件…',
    stop: '停止',
    omitted: '以下内容不会导入',
    fonts: '字体、字号和行距统一按公文格式（GB/T 9704）排版，文字颜色只保留红色。',
    omission: (kind: OmissionKind): string => OMISSION_NAMES[kind][0],
    columns: (table: number) => `表格 ${table}：请核对各列的内容`,
    column: (column: number) => `第 ${column} 列`,
    selectAll: (count: number, all: number) => `全选（共 ${all} 份，已选 ${count} 份）`,
    leftOut: (count: number) => `${count} 份未勾选：其中没有章节、目标或工作，可能只是前言。`,
    several: '这里面不止一份计划。请选择要导入的；每份单独成为一个计划。',
    importSeveral: (count: number) => `导入 ${count} 份`,
    clutterRemoved: (count: number) => `已去掉 ${count} 处网页内容`,
    clutterKept: (count: number) => `保留了 ${count} 处网页内容`,
    restoreClutter: '恢复',
    removeClutter: '去掉',
    outline: '识别出的大纲',
    counts: (goals: number, items: number) =>
      joined([goals > 0 ? `${goals} 个目标` : null, items > 0 ? `${items} 项工作` : null], '，'),
    beforeFirst: '（标题之前的文字）',
    untitled: '未命名计划',
    import: '导入',
    where: '放到哪里',
    places: { end: '加在本计划最后（落款之前）', cursor: '加在光标处', new: '新建一份计划' },
    problems: {
      empty: '这里面没有文字。',
      'too-large': '超过 10 MB，读不进来。请分成几份，或只复制计划的正文。',
      'too-long': '超过 5 万段，读不进来。请只保留计划再导入。',
      'old-word': '无法读取这个旧格式的文件。请用 Office 或 WPS 打开，另存为 .docx 或 .xlsx 再导入。',
      protected: '这个文件有密码。请打开它，去掉密码后另存，再导入。',
      broken: '这个文件损坏了，读不出来。请用 Office 或 WPS 打开，另存为 .docx 或 .xlsx 再导入。',
      pdf: '这是 PDF，不能直接导入。请打开它，全选、复制，粘贴到这里。选不中文字的是扫描件，请向发文单位要 Word 原稿，或截图后用微信的“提取文字”。',
      ofd: '这是 OFD 版式文件，不能直接导入。请用 WPS 或 OFD 阅读器打开，复制文字粘贴到这里，或向发文单位要 Word 原稿。',
      picture:
        '这个文件只有图片，没有可读的文字。请向发文单位要 Word 或 Excel 原稿，或用微信的“提取文字”识别图片，粘贴到这里后逐字核对。',
      'not-text': '这不是文本文件。请打开原文件，复制文字粘贴到这里，或另存为 .txt。',
      'invalid-csv': '这个 CSV 文件里有未配对的引号。请补上，或另存为 .xlsx 再导入。',
      'too-many-cells': '表格太大（超过 100 列或 5 万个单元格）。请只保留计划再导入。',
      'invalid-json': '这不是共拟导出的 JSON 文件，或文件已损坏。请重新导出后再导入。',
      'newer-json': '这个文件由更新版本的共拟导出。请先升级共拟，或改用 Word 文件导入。',
      'too-much': '内容太多，读不完。请只复制计划的正文，粘贴到这里。',
      failed: '没能读出来。请把文字复制粘贴到这里再试；原文件没有改动。',
    },
    summary: (sections: number, goals: number, items: number) =>
      sections + goals + items === 0
        ? '没有识别出小节、目标或工作，文字会原样保留。'
        : `识别到 ${joined(
            [
              sections > 0 ? `${sections} 节` : null,
              goals > 0 ? `${goals} 个目标` : null,
              items > 0 ? `${items} 项工作` : null,
            ],
            '、',
          )}`,
    undo: '撤销',
    unread: '粘贴的文字还没有分出小节、目标和工作。',
    readStructure: '识别结构',
  },
  'zh-Hant': {
    intro: '開啟 Word、WPS、Excel 或文字檔，或直接貼上計畫的文字。',
    drop: '也可以把檔案拖曳到這裡',
    file: (name, characters) =>
      characters === null ? name : `${name}（${characters.toLocaleString('zh-TW')} 字）`,
    fonts: '字型、字級和行距統一依公文格式（GB/T 9704）排版，文字顏色只保留紅色。',
    omission: (kind) => OMISSION_NAMES[kind][1],
    columns: (table) => `表格 ${table}：請核對各欄的內容`,
    column: (column) => `第 ${column} 欄`,
    clutterRemoved: (count) => `已移除 ${count} 處網頁內容`,
    removeClutter: '移除',
    counts: (goals, items) =>
      joined([goals > 0 ? `${goals} 項目標` : null, items > 0 ? `${items} 項工作` : null], '，'),
    places: { cursor: '加在游標處' },
    problems: {
      empty: '裡面沒有文字。',
      'too-large': '超過 10 MB，無法讀入。請分成幾份，或只複製計畫的內文。',
      'too-long': '超過 5 萬段，無法讀取。請只保留計畫再匯入。',
      'old-word': '無法讀取這個舊格式的檔案。請開啟後另存為 .docx 或 .xlsx 再匯入。',
      protected: '這個檔案設有密碼。請開啟後移除密碼、另存新檔，再匯入。',
      broken: '這個檔案已損壞，無法讀取。請用 Office 或 WPS 開啟，另存為 .docx 或 .xlsx 再匯入。',
      pdf: '這是 PDF，無法直接匯入。請開啟檔案，全選、複製，貼到這裡。選不到文字的是掃描檔，請向發文單位索取 Word 原稿，或截圖後用手機辨識文字。',
      ofd: '這是 OFD 版式檔案，無法直接匯入。請用 WPS 或 OFD 閱讀器開啟，複製文字貼到這裡，或向發文單位索取 Word 原稿。',
      picture:
        '這個檔案只有圖片，沒有可讀的文字。請向發文單位索取 Word 或 Excel 原稿，或用手機辨識圖片中的文字，貼到這裡後逐字核對。',
      'not-text': '這不是純文字檔。請開啟原檔，複製文字貼到這裡，或另存為 .txt。',
      'invalid-csv': '這個 CSV 檔案裡有未成對的引號。請補上，或另存為 .xlsx 再匯入。',
      'too-many-cells': '表格太大（超過 100 欄或 5 萬個儲存格）。請只保留計畫再匯入。',
      'newer-json': '這個檔案由較新版本的共擬匯出。請先升級共擬，或改用 Word 檔案匯入。',
      'too-much': '內容太多，無法讀完。請只複製計畫的內文，貼到這裡。',
      failed: '無法讀出內容。請將文字複製貼到這裡再試；原檔沒有變動。',
    },
    summary: (sections, goals, items) =>
      sections + goals + items === 0
        ? '沒有辨識出小節、目標或工作，文字會原樣保留。'
        : `辨識到 ${joined(
            [
              sections > 0 ? `${sections} 節` : null,
              goals > 0 ? `${goals} 項目標` : null,
              items > 0 ? `${items} 項工作` : null,
            ],
            '、',
          )}`,
    undo: '復原',
  },
  en: {
    title: 'Import a plan',
    intro: 'Open a Word, WPS, Excel or text file, or paste the plan’s text.',
    paste: 'Text of the plan',
    placeholder: 'Paste here, for instance last year’s plan…',
    open: 'Open a file…',
    drop: 'or drop a file here',
    file: (name, characters) =>
      characters === null ? name : `${name} (${characters.toLocaleString('en')} characters)`,
    another: 'Paste text instead',
    reading: 'Reading…',
    opening: 'Opening the file…',
    stop: 'Stop',
    omitted: 'This content will not be imported',
    fonts: 'Fonts, sizes and line spacing become Gongni’s own. Red is the only text colour kept.',
    omission: (kind) => OMISSION_NAMES[kind][2],
    columns: (table) => `Table ${table}: check what each column holds`,
    column: (column) => `Column ${column}`,
    selectAll: (count: number, all: number) => `Select all (${count} of ${all} selected)`,
    leftOut: (count: number) => `${count} not selected: no sections, goals or tasks were found.`,
    several: 'There is more than one plan in this. Choose those to import; each becomes a plan of its own.',
    importSeveral: (count) => `Import ${count} plans`,
    clutterRemoved: (count) => `Removed ${plural(count, 'line')} of the web page`,
    clutterKept: (count) => `Kept ${plural(count, 'line')} of the web page`,
    restoreClutter: 'Restore',
    removeClutter: 'Remove',
    outline: 'Outline that was recognised',
    counts: (goals, items) =>
      joined([goals > 0 ? plural(goals, 'goal') : null, items > 0 ? plural(items, 'task') : null], ', '),
    beforeFirst: '(text before the first heading)',
    untitled: 'Untitled plan',
    import: 'Import',
    where: 'Where it goes',
    places: {
      end: 'At the end of this plan, before any signature',
      cursor: 'At the cursor',
      new: 'Into a new plan',
    },
    problems: {
      empty: 'There is no text in this.',
      'too-large': 'This is over 10 MB and cannot be read in. Split it, or copy only the plan itself.',
      'too-long': 'This has over 50,000 paragraphs. Keep only the plan, and import that.',
      'old-word': 'This old Office or WPS file cannot be read. Save it as .docx or .xlsx, and import that.',
      protected: 'This file has a password. Open it, remove the password, save it, and import that.',
      broken:
        'This file is damaged and cannot be read. Open it in Office or WPS, save it as .docx or .xlsx, and import that.',
      pdf: 'This is a PDF. Open it, select all, copy, and paste it here. If no text can be selected, it is a scan: ask for the Word file, or use your phone’s text recognition.',
      ofd: 'This is an OFD file. Open it in WPS or an OFD reader and paste its text here, or ask for the Word file.',
      picture:
        'This file has only pictures. Ask for the Word or Excel file, or use your phone’s text recognition, paste the result here and check it.',
      'not-text': 'This is not a text file. Open the original and paste its text here, or save it as .txt.',
      'invalid-csv': 'This CSV file has an unclosed quotation mark. Close it, or save the file as .xlsx.',
      'too-many-cells': 'The tables have over 100 columns or 50,000 cells. Keep only the plan and try again.',
      'invalid-json': 'This is not a Gongni JSON export, or it is damaged. Export the plan again.',
      'newer-json': 'A newer version of Gongni exported this file. Upgrade, or import a Word export instead.',
      'too-much': 'There is too much in this to read. Copy only the plan itself and paste it here.',
      failed: 'This could not be read. Copy the text and paste it here instead; your file was not changed.',
    },
    summary: (sections, goals, items) =>
      sections + goals + items === 0
        ? 'No sections, goals or tasks were recognised; the text is kept as it is.'
        : `Recognised ${englishList.format([
            ...(sections > 0 ? [plural(sections, 'section')] : []),
            ...(goals > 0 ? [plural(goals, 'goal')] : []),
            ...(items > 0 ? [plural(items, 'task')] : []),
          ])}`,
    undo: 'Undo',
    unread: 'The pasted text has no sections, goals or tasks yet.',
    readStructure: 'Find its structure',
  },
})
