import { messages } from '../../i18n/messages.ts'

/** The chips beside the text. */
export const chipWords = messages({
  'zh-Hans': {
    fields: { target: '目标值', time: '时间', owners: '负责人', budget: '经费' },
    empty: { target: '＋ 目标值', time: '＋ 日期', owners: '＋ 负责人', budget: '＋ 经费' },
    field: (name: string, value: string) => `${name}：${value}`,
    doubtful: (words: string) => `${words}？`,
    offered: (words: string, kind: string) => `“${words}”要列为${kind}吗？`,
    becomeRow: '＋ 列入',
    become: (kind: string) => `＋ ${kind}`,
    allFields: '填写全部内容…',
  },
  en: {
    fields: { target: 'Target', time: 'When', owners: 'Owner', budget: 'Cost' },
    empty: { target: '+ Target', time: '+ Date', owners: '+ Owner', budget: '+ Cost' },
    field: (name, value) => `${name}: ${value}`,
    doubtful: (words) => `${words}?`,
    offered: (words, kind) => `Is “${words}” a ${kind.toLowerCase()}?`,
    becomeRow: '+ Row',
    become: (kind) => `+ ${kind}`,
    allFields: 'Fill in all fields…',
  },
})
