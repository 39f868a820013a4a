import { messages } from '../../../i18n/messages.ts'

const plans = (count: number): string => (count === 1 ? '1 plan' : `${count} plans`)

/** Selecting, copying, deleting and restoring plans. */
export const planListWords = messages({
  'zh-Hans': {
    select: (title: string) => `选择“${title}”`,
    selectAll: '全选',
    selected: (count: number) => `已选 ${count} 份`,
    actions: (title: string) => `“${title}”的操作`,
    copy: '创建副本',
    copySuffix: '（副本）',
    copying: '正在创建副本…',
    copied: (count: number) => `已创建 ${count} 份副本。`,
    deleteTitle: '删除计划',
    deleteBody: '以下计划将移到回收站，所有人都不能再打开。回收站清空前，主席或创建人可以恢复。',
    undeletable: (count: number) =>
      `有 ${count} 份计划不能删除：只有主席或创建人可以删除起草中的计划，并且需要联网。`,
    deleted: (count: number) => `已将 ${count} 份计划移到回收站。`,
    trash: '回收站',
    trashIntro:
      '删除的计划连同意见和历史版本保留在这里，直到主席清空。主席可以恢复全部，委员可以恢复自己创建的。',
    trashEmpty: '回收站是空的。',
    deletedAt: (when: string) => `删除于 ${when}`,
    purge: '清空回收站',
    purgeAsk: (count: number) => `彻底删除这 ${count} 份计划吗？`,
    purgeBody: '正文、历史版本、意见和图片都将删除，不能恢复。较早的备份和各人设备上的正文副本不受影响。',
    restore: '恢复',
    restored: (title: string) => `已恢复“${title}”。`,
    superseded: '不能恢复：原计划已有另一份修订稿。',
  },
  'zh-Hant': {
    select: (title: string) => `選取「${title}」`,
    selected: (count: number) => `已選取 ${count} 份`,
    deleteBody: '以下計畫將移至垃圾桶，所有人都不能再開啟。清空垃圾桶前，主席或建立者可以還原。',
    undeletable: (count: number) =>
      `有 ${count} 份計畫不能刪除：只有主席或建立者可以刪除起草中的計畫，而且需要連線。`,
    deleted: (count: number) => `已將 ${count} 份計畫移至垃圾桶。`,
    trashIntro:
      '刪除的計畫連同意見與歷史版本會保留在這裡，直到主席清空。主席可以還原全部，委員可以還原自己建立的。',
    purgeAsk: (count: number) => `要永久刪除這 ${count} 份計畫嗎？`,
    purgeBody: '正文、歷史版本、意見與圖片都會刪除，無法復原。較早的備份與各人裝置上的正文副本不受影響。',
    superseded: '無法還原：原計畫已有另一份修訂稿。',
  },
  en: {
    select: (title: string) => `Select “${title}”`,
    selectAll: 'Select all',
    selected: (count: number) => `${count} selected`,
    actions: (title: string) => `Actions for “${title}”`,
    copy: 'Make a copy',
    copySuffix: ' (copy)',
    copying: 'Copying…',
    copied: (count: number) => `Copied ${plans(count)}.`,
    deleteTitle: 'Move to trash',
    deleteBody:
      'Nobody can open a plan in the trash. The chair or its creator can restore it until the trash is emptied.',
    undeletable: (count: number) =>
      `${plans(count)} cannot be deleted. Only drafts can be, by the chair or their creator, while online.`,
    deleted: (count: number) => `Moved ${plans(count)} to the trash.`,
    trash: 'Trash',
    trashIntro:
      'Deleted plans stay here with their comments and history until the chair empties it. The chair can restore any; members can restore their own.',
    trashEmpty: 'The trash is empty.',
    deletedAt: (when: string) => `Deleted ${when}`,
    purge: 'Empty the trash',
    purgeAsk: (count: number) => `Delete ${plans(count)} for good?`,
    purgeBody:
      'Their text, history, comments and images cannot be restored. Older backups and copies of the text on people’s devices remain.',
    restore: 'Restore',
    restored: (title: string) => `Restored “${title}”.`,
    superseded: 'Cannot restore: the original plan now has another amendment.',
  },
})
