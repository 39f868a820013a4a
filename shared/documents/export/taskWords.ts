/** What the 任务分解表 says beyond the table on screen. */
import { inLanguages } from '../papers/words.ts'

const chinese = {
  separator: '；',
  comma: '，',
  counted: (name: string, count: string) => `${name}（${count}）`,
}

export const TASK_WORDS = inLanguages({
  'zh-Hans': {
    ...chinese,
    number: '序号',
    total: '合计',
    stated: '计划总预算',
    left: '尚余',
    over: '超出',
    bounds: { '=': '', about: '估算', '<=': '上限', '>=': '下限' },
    range: (range: string) => `${range}，按上限计`,
    joins: (numbers: readonly number[]) => `共同负责第${numbers.join('、')}项`,
    leftOut: (numbers: readonly (string | number)[]) => `注：合计不含第${numbers.join('、')}项的经费。`,
    sameBudget: (budget: string) => `与相关事项共用${budget}`,
  },
  'zh-Hant': {
    ...chinese,
    number: '序號',
    total: '合計',
    stated: '計畫總預算',
    left: '尚餘',
    over: '超出',
    bounds: { '=': '', about: '估算', '<=': '上限', '>=': '下限' },
    range: (range) => `${range}，按上限計`,
    joins: (numbers) => `共同負責第${numbers.join('、')}項`,
    leftOut: (numbers) => `註：合計不含第${numbers.join('、')}項的經費。`,
    sameBudget: (budget) => `與相關事項共用${budget}`,
  },
  en: {
    separator: '; ',
    comma: ', ',
    counted: (name, count) => `${name} (${count})`,
    number: 'No.',
    total: 'Total',
    stated: 'Stated budget',
    left: 'Left',
    over: 'Over budget',
    bounds: { '=': '', about: 'Estimate', '<=': 'Maximum', '>=': 'Minimum' },
    range: (range) => `Top of ${range}`,
    joins: (numbers) => `jointly on no. ${numbers.join(', ')}`,
    leftOut: (numbers) => `The total does not include no. ${numbers.join(', ')}.`,
    sameBudget: (budget) => `Shares ${budget} with a related entry`,
  },
})
