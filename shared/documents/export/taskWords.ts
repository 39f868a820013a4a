/** What the 任务分解表 says beyond the table on screen. */
import { inLanguages } from '../papers/words.ts'

const chinese = { separator: '；', counted: (name: string, count: string) => `${name}（${count}）` }

export const TASK_WORDS = inLanguages({
  'zh-Hans': {
    ...chinese,
    number: '序号',
    total: '合计',
    once: '重复列出的只计一次',
    stated: '计划总预算',
    left: '尚余',
    over: '超出',
    repeats: (number: number) => `同第${number}项`,
    leftOut: (numbers: readonly (string | number)[]) =>
      `注：第${numbers.join('、')}项的经费未计入合计，原因见备注。`,
    sameBudget: (budget: string) => `与同段的另一项共用${budget}`,
  },
  'zh-Hant': {
    ...chinese,
    number: '序號',
    total: '合計',
    once: '重複列出的只計一次',
    stated: '計畫總預算',
    left: '尚餘',
    over: '超出',
    repeats: (number) => `同第${number}項`,
    leftOut: (numbers) => `註：第${numbers.join('、')}項的經費未計入合計，原因見備註。`,
    sameBudget: (budget) => `與同段的另一項共用${budget}`,
  },
  en: {
    separator: '; ',
    counted: (name, count) => `${name} (${count})`,
    number: 'No.',
    total: 'Total',
    once: 'each entry counts once',
    stated: 'Stated budget',
    left: 'Left',
    over: 'Over budget',
    repeats: (number) => `Same as no. ${number}`,
    leftOut: (numbers) => `Left out of the total: no. ${numbers.join(', ')}. The notes say why.`,
    sameBudget: (budget) => `Shares ${budget} with another entry of its paragraph`,
  },
})
