import { messages, messagesNow } from '../i18n/messages.ts'
import { kindsIn, type UnsentCounts } from '../sync/holdings/work.ts'

/** What only this device has, by kind. */
export const workWords = messages({
  'zh-Hans': {
    kinds: {
      newPlan: (count: number) => `新建的计划 ${count} 份`,
      edits: (count: number) => `正文修改 ${count} 处`,
      uploads: (count: number) => `图片和附件 ${count} 个`,
      events: (count: number) => `意见、填报等 ${count} 条`,
      refused: (count: number) => `服务器没有接受的意见、填报等 ${count} 条`,
      setAside: (count: number) => `未能提交的修改 ${count} 批`,
      suggesting: (count: number) => `建议模式的草稿 ${count} 份`,
      drafts: (count: number) => `没写完的意见、填报等 ${count} 条`,
      lost: (count: number) => `恢复数据后少了的记录 ${count} 条`,
    },
    separator: '；',
    alsoHere: (list: string) => `另有只在这台设备上的内容：${list}。`,
  },
  en: {
    kinds: {
      newPlan: (count) => `new plans: ${count}`,
      edits: (count) => `edits: ${count}`,
      uploads: (count) => `images and attachments: ${count}`,
      events: (count) => `comments and reports: ${count}`,
      refused: (count) => `refused comments and reports: ${count}`,
      setAside: (count) => `sets of changes not accepted: ${count}`,
      suggesting: (count) => `drafts in suggesting mode: ${count}`,
      drafts: (count) => `unfinished comments and forms: ${count}`,
      lost: (count) => `entries that a restore took: ${count}`,
    },
    separator: '; ',
    alsoHere: (list) => `More is on this device only (${list}).`,
  },
})

export function describeWork(work: UnsentCounts): string {
  const { kinds, separator } = messagesNow(workWords)
  return kindsIn(work)
    .map((kind) => kinds[kind](work[kind]))
    .join(separator)
}
