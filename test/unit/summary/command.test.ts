import { expect, test } from 'vitest'
import { z } from 'zod'
import { gongni } from '../../harness/command.ts'
import { tempFolder } from '../../harness/tempFolder.ts'

test(
  'the closed sample verifies, and `summary` prints its year and its first half',
  { timeout: 120_000 },
  async () => {
    const data = ['--data', tempFolder()]
    const { plan } = z
      .object({ plan: z.string() })
      .parse(JSON.parse((await gongni('sample', '--stage', 'closed', ...data)).out))
    expect(await gongni('verify-log', ...data)).toMatchObject({ code: 0 })
    const { out } = await gongni('summary', plan, ...data)
    expect(out).toMatch(/^# 云溪实验学校工会\d{4}年工作总结\n/u)
    expect(out).toContain('走访困难教职工22户，超过20户的目标')
    expect(out).toContain('共支出33500元，结余2500元')
    expect((await gongni('summary', plan, '--half-year', ...data)).out).toContain('走访困难教职工12户')
    expect(await gongni('summary', 'x'.repeat(22), ...data)).toMatchObject({ code: 1, out: '' })
  },
)
