import type { PlanContent } from '#shared/reading/inputs/planJson.ts'
import { createSample, fitsOnePlan, SampleStage } from './sample.ts'
import { tr } from '../../../lib/locale.ts'
import { command, withNewData, CliError, cliError } from '../../../cli/command.ts'
import { openPlans } from '../../../cli/read.ts'
import type { ServerPlugin } from '../../types.ts'

/** As an import reads it: without a web page's clutter, and of a collection the first plan. Throws CliError. */
export async function readOwn(file: string): Promise<PlanContent> {
  const { plans } = await openPlans(file)
  const content = plans.find(({ plan }) => plan.sections.length + plan.monthly.length > 0) ?? plans[0]
  if (!content.blocks.some(({ text }) => text.trim() !== ''))
    throw cliError(`${file} 里没有文字。`, `${file} contains no text.`)
  if (plans.length > 1)
    console.error(
      tr(
        `${file} 里有 ${plans.length} 份，示例只用第一份。`,
        `${file} holds ${plans.length} plans; the sample uses the first.`,
      ),
    )
  if (!fitsOnePlan(content))
    throw cliError(`${file} 太长。请只保留计划。`, `${file} is too long. Keep only the plan.`)
  return content
}

/** `sample [--from FILE] [--stage STAGE]`: prints the committee's and the plan's ids as JSON. */
export const sample = (plugins: readonly ServerPlugin[]): ReturnType<typeof command> =>
  command(
    { stage: { type: 'string', default: 'draft' }, from: { type: 'string' } },
    async ({ config, values, positionals }) => {
      const stage = SampleStage.safeParse(values.stage).data
      if (stage === undefined || positionals.length > 0)
        throw new CliError(
          `${tr('用法：', 'Usage: ')}gongni sample --data DIR [--from FILE] --stage ${SampleStage.options.join('|')}`,
          2,
        )
      // Before the data folder is made, so that a bad file leaves nothing behind.
      const own = values.from === undefined ? undefined : await readOwn(values.from)
      const data = config.databaseUrl === null ? config.data : 'DATABASE_URL'
      return withNewData(config, async (store) => {
        if (await store.committees.exist())
          throw cliError(
            `${data} 里已有委员会。请用 --data 指定一个空文件夹。`,
            `${data} already holds a committee. Name an empty folder with --data.`,
          )
        console.log(
          JSON.stringify(await createSample({ store, plugins, now: Date.now }, stage, own, tr('zh', 'en'))),
        )
        console.error(
          tr(
            '示例已生成。对同一文件夹运行 gongni serve，再用 gongni chair-link 登录。',
            'Sample created. Run gongni serve on this folder, then gongni chair-link to sign in.',
          ),
        )
        return 0
      })
    },
  )
