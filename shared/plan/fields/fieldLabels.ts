/** The labels that Gongni writes. It reads more of them than these. */
import type { FieldName, FieldScope } from './fields.ts'
import type { Plan } from '../plan.ts'

export type LabelKey = FieldName | 'date' | 'day' | 'ownDue' | 'ownDate' | 'ownOwners' | 'ownBudget'

/** The labels that are written. An item's `due` is its `date`, or its `day` beside a time of day. */
export const FIELD_LABELS: Record<Plan['lang'], Record<LabelKey, string>> = {
  'zh-Hans': {
    target: '目标：',
    due: '完成时限：',
    date: '时间：',
    frequency: '频次：',
    status: '状态：',
    owners: '负责人：',
    budget: '经费：',
    day: '日期：',
    ownDue: '本项时限：',
    ownDate: '本项时间：',
    ownOwners: '本项负责人：',
    ownBudget: '本项经费：',
  },
  'zh-Hant': {
    target: '目標：',
    due: '完成時限：',
    date: '時間：',
    frequency: '頻率：',
    status: '狀態：',
    owners: '負責人：',
    budget: '經費：',
    day: '日期：',
    ownDue: '本項時限：',
    ownDate: '本項時間：',
    ownOwners: '本項負責人：',
    ownBudget: '本項經費：',
  },
  en: {
    target: 'Target: ',
    due: 'Due: ',
    date: 'Date: ',
    frequency: 'Repeats: ',
    status: 'Status: ',
    owners: 'Owner: ',
    budget: 'Budget: ',
    day: 'Date: ',
    ownDue: 'Own deadline: ',
    ownDate: 'Own date: ',
    ownOwners: 'Own lead: ',
    ownBudget: 'Own budget: ',
  },
}

const SCOPE_WORDS: Record<Plan['lang'], Record<FieldScope['kind'], string>> = {
  'zh-Hans': { goal: '本目标', monthlyItem: '本事项' },
  'zh-Hant': { goal: '本目標', monthlyItem: '本事項' },
  en: { goal: 'This goal’s ', monthlyItem: 'This task’s ' },
}

/** The label of a field that is one entry's alone. */
export function scopedLabel(name: FieldName, { kind, nth }: FieldScope, lang: Plan['lang']): string {
  const plain = FIELD_LABELS[lang][name === 'due' && kind !== 'goal' ? 'date' : name]
  const noun = plain
    .toLowerCase()
    .replace('目', '指')
    .replace('due', 'deadline')
    .replace('repeats', 'frequency')
  const number = nth === null ? '' : `${lang === 'en' ? ' ' : ''}${nth}`
  return SCOPE_WORDS[lang][kind] + noun.replace(/[:：]/u, `${number}$&`)
}
