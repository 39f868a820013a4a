import { messages } from './messages.ts'

/** These refusals in full, for queued events. `refusals.ts` is in the first load, so its sentences are short. */
export const shareWords = messages({
  'zh-Hans': {
    'share-full':
      '您在这份计划里提交的内容已达到每人的容量上限（默认 4 MB，主席和委员 32 MB），这一条没有发出。请删除自己不再需要的意见后重试。',
    'group-share-full':
      '这份计划收到的意见已达到总容量上限（默认 32 MB），这一条没有发出。请主席删除不需要的意见后，再重试。',
  },
  en: {
    'share-full':
      'You have used your share of this plan’s record (by default 4 MB, or 32 MB for the chair and members), so this was not sent. Delete comments that you no longer need, then try again.',
    'group-share-full':
      'This plan has taken all the comments that it has room for (32 MB by default), so this was not sent. Ask the chair to delete some, then try again.',
  },
})
