import { messages } from '../../i18n/messages.ts'

export const reportWords = messages({
  'zh-Hans': {
    doubts: (count: number) => `有 ${count} 处请对照填报确认。`,
    reported: (figure: string | null, lines: string) =>
      `${figure === null ? '' : `“${figure}”可能写错了地方。`}填报：${lines}`,
    confirm: '写得没错',
    handled: '已处理',
    unreported: (count: number) => `${count} 项工作还没有填报，不会写入总结：`,
    endsReporting: (count: number) => `还有 ${count} 项工作没有填报。年终总结通过后，就不能再填报了`,
  },
  en: {
    doubts: (count) => `Places to confirm against the reports: ${count}. `,
    reported: (figure, lines) =>
      `${figure === null ? '' : `“${figure}” may be misplaced. `}Reported: ${lines}`,
    confirm: 'It is right',
    handled: 'Dealt with',
    unreported: (count) => `Left out for want of a report (${count}):`,
    endsReporting: (count) =>
      `Some work has no report yet (${count}). Adopting the year-end summary ends reporting`,
  },
})
