import { execFileSync } from 'node:child_process'
import { expect, test } from 'vitest'
import type { LunarDate } from '#shared/plan/calendar/lunar.ts'

const SCRIPT = `
  const { lunarDates } = await import(${JSON.stringify(new URL('../../../shared/plan/calendar/lunar.ts', import.meta.url))})
  console.log(JSON.stringify(Array.from({ length: 100 }, (_, index) => lunarDates(2000 + index)).flat()))`

const datesIn = (TZ: string): LunarDate[] =>
  JSON.parse(
    execFileSync(process.execPath, ['--input-type=module', '-e', SCRIPT], {
      env: { ...process.env, TZ },
      encoding: 'utf8',
    }),
  ) as LunarDate[]

test('lunar festivals fall on the same dates in every time zone', () => {
  const china = datesIn('Asia/Shanghai')
  expect(china).toContainEqual({ festival: 'spring', year: 2026, month: 2, day: 17 })
  for (const zone of ['America/Los_Angeles', 'America/Sao_Paulo', 'Pacific/Kiritimati'])
    expect(datesIn(zone), zone).toEqual(china)
})
