import { expect, test } from 'vitest'
import { z } from 'zod'
import { sample } from '../../../../../server/plugins/demo/sample/command.ts'
import { summaryCommand } from '../../../../../server/plugins/year/commands/summary.ts'
import { verifyLog } from '../../../../../server/cli/verifyLog.ts'
import { PLUGINS } from '../../../../../server/plugins/index.ts'
import { gongni } from '../../../../harness/command.ts'
import { runCommand } from '../../../../harness/runCommand.ts'
import { tempFolder } from '../../../../harness/tempFolder.ts'

test('the closed sample verifies, and `summary` prints its year and its first half', async () => {
  const data = ['--data', tempFolder()]
  const { plan } = z
    .object({ plan: z.string() })
    .parse(JSON.parse((await runCommand(sample(PLUGINS), '--stage', 'closed', ...data)).out))
  expect(await runCommand(verifyLog, ...data)).toMatchObject({ code: 0 })
  const { out } = await gongni('summary', plan, ...data)
  expect(out).toMatch(/^# 云溪实验学校工会\d{4}年工作总结\n/u)
  expect(out).toMatch(/走访困难教职工.*20户.*22户/u)
  expect(out).toMatch(/经费支出.*36000元.*33500元/u)
  expect((await runCommand(summaryCommand, plan, '--priority', '办好夜校', ...data)).out).toContain(
    '：办好夜校。',
  )
  const four = ['甲', '乙', '丙', '丁'].flatMap((text) => ['--highlight', text])
  expect(await gongni('summary', plan, ...four, ...data)).toMatchObject({ code: 2, out: '' })
  expect((await runCommand(summaryCommand, plan, '--half-year', ...data)).out).toMatch(
    /走访困难教职工.*12户/u,
  )
  expect(await gongni('summary', 'x'.repeat(22), ...data)).toMatchObject({ code: 1, out: '' })
})
