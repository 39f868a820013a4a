import { tr } from '../../lib/locale.ts'
import type { ServerPlugin } from '../types.ts'

/** Two ways to see the product without a committee of one's own. */
export const demo: ServerPlugin = {
  commands: (plugins) => ({
    demo: {
      usage: ['[--lang zh|en] [--open]'],
      summary: tr(
        '先看示例：两位委员把一份计划从起草做到通过；只在本机运行，不留数据',
        'Show two members taking one plan from draft to adoption; runs on this computer only and keeps no data',
      ),
      load: async () => {
        const { runDemo } = await import('./demo.ts')
        return (args) => runDemo(args, plugins)
      },
    },
    sample: {
      usage: ['[--from FILE] [--stage draft|consultation|ballot|adopted|in-force|closed] [--data DIR]'],
      summary: tr(
        '在空的数据文件夹里生成示例委员会；--from 使用你自己的计划',
        'Fill an empty data folder with a demonstration committee; --from uses your own plan',
      ),
      load: async () => (await import('./sample/command.ts')).sample(plugins),
    },
  }),
}
