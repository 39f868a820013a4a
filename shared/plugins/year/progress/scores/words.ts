const zhHans = {
  group: '类别',
  reason: '扣分原因',
  evidence: '佐证材料',
  copied: '单位代录',
  added: '单位添加',
  removed: '已删除的项目',
  was: (text: string) => `原文：${text}`,
  wasWorth: (points: number) => `原为 ${points} 分`,
  partial: (scored: number, all: number) => `仅 ${scored}/${all} 项，非总分`,
  signatures: ['单位（盖章）', '自评人', '考评人', '日期'],
}

/** Terms of the score sheet that its screens and exports share. */
export const SCORE_WORDS: Record<'zh-Hans' | 'zh-Hant' | 'en', typeof zhHans> = {
  'zh-Hans': zhHans,
  'zh-Hant': {
    group: '類別',
    reason: '扣分原因',
    evidence: '佐證資料',
    copied: '單位代錄',
    added: '單位新增',
    removed: '已刪除的項目',
    was: (text) => `原文：${text}`,
    wasWorth: (points) => `原為 ${points} 分`,
    partial: (scored, all) => `僅 ${scored}/${all} 項，非總分`,
    signatures: ['單位（蓋章）', '自評人', '考評人', '日期'],
  },
  en: {
    group: 'Group',
    reason: 'Reason for deduction',
    evidence: 'Evidence',
    copied: 'entered by the committee',
    added: 'Added by the committee',
    removed: 'Removed criteria',
    was: (text) => `Originally: ${text}`,
    wasWorth: (points) => `Originally worth ${points}`,
    partial: (scored, all) => `partial: ${scored} of ${all} criteria`,
    signatures: ['Committee', 'Scored by', 'Reviewed by', 'Date'],
  },
}

/** What to say beside the sum of `scored` of a sheet's rows; '' if that is all of them, or none. */
export const partialNote = (words: typeof zhHans, scored = 0, all = 0): string =>
  scored > 0 && scored < all ? words.partial(scored, all) : ''

/** Whether the unit entered the review score itself. */
export const isCopied = ({
  review,
  reviewer,
}: {
  review: number | null
  reviewer?: string | undefined
}): boolean => review !== null && reviewer === undefined
