import type { Plan } from '#shared/plan/plan.ts'

/** Something in a plan that an exported file does not carry. */
export type ExportLoss =
  | 'alignment'
  | 'merged-cells'
  | 'nested-blocks'
  | 'prose'
  | 'comments'
  | 'internal-comments'
  | 'corrections'
  | 'undated'
  | 'exact-days'
  | 'no-entries'
  | 'missing-images'
  | 'wide-tables'

export type WrittenText = { text: string; losses: ExportLoss[] }

/** Shown by both the page and the command line. */
export const LOSS_MESSAGES: Record<Plan['lang'], Record<ExportLoss, string>> = {
  'zh-Hans': {
    prose: '只含任务表的内容，不含其余正文。',
    comments: '不含意见。',
    'internal-comments': '不含内部意见。',
    'wide-tables': 'Word 的表格最多 63 列，更宽的已分成几张，每张都带第一列。',
    'missing-images': '缺少部分图片：当前离线，或图片还没有上传完。',
    corrections: '负责人和经费以外的更正不会显示在正文里。',
    undated: '不含没写时间的目标和事项。',
    'exact-days': '重复事项没写明日期的，从最早可能的一天排起，请在日历里核对。',
    'no-entries': '计划里还没有可列入的目标或工作。',
    alignment: '不保留对齐方式和缩进。',
    'merged-cells': '合并的单元格已拆开。',
    'nested-blocks': '单元格里的列表和表格已改为文字。',
  },
  'zh-Hant': {
    prose: '只含任務表的內容，不含其餘內文。',
    comments: '不含意見。',
    'internal-comments': '不含內部意見。',
    'wide-tables': 'Word 的表格最多 63 欄，更寬的已分成幾張，每張都帶第一欄。',
    'missing-images': '缺少部分圖片：目前離線，或圖片尚未上傳完成。',
    corrections: '負責人和經費以外的更正不會顯示在內文裡。',
    undated: '不含未寫時間的目標和事項。',
    'exact-days': '重複事項未寫明日期的，從最早可能的一天排起，請在行事曆裡確認。',
    'no-entries': '計畫裡還沒有可列入的目標或工作。',
    alignment: '不保留對齊方式和縮排。',
    'merged-cells': '合併的儲存格已分割。',
    'nested-blocks': '儲存格裡的清單和表格已改為文字。',
  },
  en: {
    prose: 'Only the task table’s rows are included, not the rest of the text.',
    comments: 'Comments are not included.',
    'internal-comments': 'Internal comments are not included.',
    'wide-tables': 'Word allows 63 columns. A wider table was split, and each part repeats the first column.',
    'missing-images': 'Some images are missing: you are offline, or they have not finished uploading.',
    corrections: 'Corrections other than owners and amounts do not show in the text.',
    undated: 'Goals and items without a date are not included.',
    'exact-days':
      'Recurring items with no stated date start on the earliest possible day. Check them in your calendar.',
    'no-entries': 'The plan has no goals or work to list yet.',
    alignment: 'Alignment and indents are not kept.',
    'merged-cells': 'Merged cells are split.',
    'nested-blocks': 'Lists and tables inside cells become text.',
  },
}
