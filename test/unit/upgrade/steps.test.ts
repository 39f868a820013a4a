/**
 * To add a list, export it from shared/upgrade/KIND/steps.ts under a name that ends in _UPGRADES, and export `samples`
 * from test/harness/upgrade/samples/KIND.ts: a function that gives the list's inputs from test/fixtures/released.
 */
import { globSync } from 'node:fs'
import { dirname } from 'node:path'
import { expect, test } from 'vitest'
import type { UpgradeStep } from '#shared/upgrade/step.ts'
import { source } from '../../harness/programs.ts'

type Samples = { samples: () => Iterable<unknown> | Promise<Iterable<unknown>> }

const KINDS = globSync('**/steps.ts', { cwd: source('shared/upgrade') }).map(dirname)

test('each folder of shared/upgrade has a list of steps', () => {
  const folders = globSync('*/**/*.ts', { cwd: source('shared/upgrade') }).map(dirname)
  expect(new Set(folders)).toEqual(new Set(KINDS))
})

test.each(KINDS)('[O5] each step of shared/upgrade/%s converts data that a release wrote', async (kind) => {
  const exported: Record<string, UpgradeStep<unknown>[]> = await import(
    source(`shared/upgrade/${kind}/steps.ts`)
  )
  const { samples }: Samples = await import(source(`test/harness/upgrade/samples/${kind}.ts`))
  const lists = Object.entries(exported).filter(([name]) => name.endsWith('_UPGRADES'))
  expect(lists).toHaveLength(1)
  const steps = lists.flatMap(([, list]) => list)

  const unused = new Set(steps)
  for (let data of await samples())
    for (const step of steps) {
      const converted = step.up(data)
      if (converted !== data) unused.delete(step)
      data = converted
    }
  expect([...unused].map(({ name }) => name)).toEqual([])
})
