import { messages } from '../../../i18n/messages.ts'
import { plural } from '../../../i18n/readings.ts'

/** Importing a reviewed Word file. */
export const wordReviewWords = messages({
  'zh-Hans': {
    title: '导入修改和批注',
    fromHere: '这个文件是从本计划导出的。可以只导入其中的修改和批注。',
    fromPlan: (title: string) => `这个文件是从《${title}》导出的。可以把其中的修改和批注导入那份计划。`,
    fromUnknown: '这个文件来自共拟，但找不到原计划：可能已删除，或现在无法访问。只能作为普通文件导入。',
    noOrigin: '这个文件没有共拟的导出标记，无法与计划比较，只能作为普通文件导入。',
    review: '查看修改和批注',
    asText: '作为普通文件导入',
    comparing: '正在比较…',
    offline: '连上服务器后才能比较，届时会自动继续。',
    damaged: '文件里的版本信息已损坏或丢失，无法比较。请重新导出，把改好的内容粘贴进去，再导入。',
    summary: (edits: number, comments: number) => `${edits} 条修改建议，${comments} 条批注和回复。`,
    effect: '导入后在“意见”里逐条处理；采纳建议之前，正文不变。',
    nothing: '没有新的修改或批注。',
    known: (n: number) => `${n} 条已导入过或已在正文中，不再重复导入。`,
    frozen:
      '正文已锁定，只能查看，不能导入。待表决的计划撤回后可以导入；已通过的计划请发起修订，再照此修改。',
    notAllowed: '您不能修改这份计划，请把文件交给主席或委员导入。',
    manual: '无法转为建议，将作为意见导入，请手动修改',
    formatting: '对格式、编号和图片的修改不会导入。',
  },
  'zh-Hant': {
    fromPlan: (title: string) => `這個檔案是從《${title}》匯出的。可以把其中的修改和註解匯入該計畫。`,
    fromUnknown: '這個檔案來自共擬，但找不到原計畫：可能已刪除，或目前無法存取。只能當作一般檔案匯入。',
    noOrigin: '這個檔案沒有共擬的匯出標記，無法與計畫比較，只能當作一般檔案匯入。',
    asText: '當作一般檔案匯入',
    damaged: '檔案裡的版本資訊已損毀或遺失，無法比較。請重新匯出，把改好的內容貼進去，再匯入。',
    summary: (edits: number, comments: number) => `${edits} 則修改建議，${comments} 則註解和回覆。`,
    effect: '匯入後在「意見」裡逐則處理；採納建議之前，內文不變。',
    known: (n: number) => `${n} 則已匯入過或已在內文中，不再重複匯入。`,
    manual: '無法轉為建議，將以意見匯入，請手動修改',
  },
  en: {
    title: 'Import changes and comments',
    fromHere: 'This file was exported from this plan. You can import just its changes and comments.',
    fromPlan: (title: string) =>
      `This file was exported from “${title}”. You can import its changes and comments into that plan.`,
    fromUnknown:
      'This file came from a Gongni plan that was deleted or is not available now. It can only be imported as an ordinary file.',
    noOrigin:
      'This file is not marked as a Gongni export, so it cannot be compared with a plan. It can only be imported as an ordinary file.',
    review: 'Review changes and comments',
    asText: 'Import as an ordinary file',
    comparing: 'Comparing…',
    offline: 'The file will be compared as soon as the server can be reached.',
    damaged:
      'The version information in this file is damaged or missing. Export the plan again, paste the edited text into the new file and import that.',
    summary: (edits: number, comments: number) =>
      `${plural(edits, 'suggestion')} and ${plural(comments, 'comment')}. `,
    effect: 'They will appear under Comments. The text changes only when a suggestion is accepted.',
    nothing: 'No new changes or comments.',
    known: (n: number) => `Skipped ${plural(n, 'item')} already imported or already in the text.`,
    frozen:
      'The text is locked, so nothing can be imported. Withdraw the vote first or, if the plan is adopted, make these changes in an amendment.',
    notAllowed: 'You cannot edit this plan. Ask the chair or a member to import the file.',
    manual: 'Imported as a comment; make this change by hand',
    formatting: 'Changes to formatting, numbering and images are not imported.',
  },
})
