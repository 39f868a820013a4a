import { messages } from '../../i18n/messages.ts'

/** What waits for the user, on the home page. */
export const inboxWords = messages({
  'zh-Hans': {
    title: '等我处理',
    empty: '没有等您处理的事。',
    failed: '暂时无法获取，稍后自动重试。',
    vote: '请投票',
    voteBy: (time: string) => `请投票，${time} 截止`,
    consultation: '正在征求意见，请查看',
    confirmTally: '请确认计票结果',
    replaceTeller: '有监票人已不能确认计票，请另选一位',
    closeRound: '可以结束表决了',
    conflicts: (count: number) => `${count} 处同时修改待确定`,
    mention: (name: string, text: string) => `${name}提到了您：${text}`,
    reply: (name: string, text: string) => `${name}回复了您：${text}`,
    answer: (name: string, decision: string, text: string) =>
      `${name}答复了您的意见（${decision}）${text && `：${text}`}`,
    returned: (name: string, text: string) => `${name}退回，请修改后重新报送：${text}`,
    refused: (count: number) => `您有 ${count} 条意见或答复没有发表成功，请查看`,
    showFewer: '收起',
  },
  'zh-Hant': {
    failed: '暫時無法取得，稍後自動重試。',
    consultation: '正在徵求意見，請檢視',
    replaceTeller: '有監票人已無法確認計票，請另選一位',
    refused: (count: number) => `您有 ${count} 則意見或答覆沒有送出成功，請檢視`,
  },
  en: {
    title: 'Waiting for me',
    empty: 'Nothing is waiting for you.',
    failed: 'Could not update this list. It will retry shortly.',
    vote: 'Cast your vote',
    voteBy: (time: string) => `Cast your vote by ${time}`,
    consultation: 'Read the plan under consultation',
    confirmTally: 'Confirm the tally',
    replaceTeller: 'A teller can no longer confirm the tally. Name another',
    closeRound: 'The vote is ready to close',
    conflicts: (count: number) => `${count} conflicting ${count === 1 ? 'edit' : 'edits'} to decide`,
    mention: (name: string, text: string) => `${name} mentioned you: ${text}`,
    reply: (name: string, text: string) => `${name} replied: ${text}`,
    answer: (name: string, decision: string, text: string) =>
      `${name} answered your comment (${decision})${text && `: ${text}`}`,
    returned: (name: string, text: string) => `${name} returned it for changes: ${text}`,
    refused: (count: number) => `${count} of your comments or answers could not be posted`,
    showFewer: 'Show fewer',
  },
})
