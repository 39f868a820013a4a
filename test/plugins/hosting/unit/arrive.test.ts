import { existsSync } from 'node:fs'
import { expect, onTestFinished, test } from 'vitest'
import { databaseFile } from '../../../../server/store/sqlite/connection.ts'
import { gongniWith } from '../../../harness/command.ts'
import { foundCommittee, Server } from '../../../harness/relayProcess.ts'
import { tempFolder } from '../../../harness/tempFolder.ts'

const URL = 'https://plan.example.org'

test('[O10] arrive takes an office’s data only once the chair has declared the move', async () => {
  const office = await new Server().start()
  onTestFinished(() => office.remove())
  const chair = await foundCommittee(office)
  const data = tempFolder()
  const arrive = () => gongniWith({ GONGNI_URL: URL }, 'arrive', office.data, '--data', data)

  expect(await arrive()).toMatchObject({ code: 1, err: expect.stringContaining('还没有宣布搬家') })
  expect(existsSync(databaseFile(data))).toBe(false)
  await chair.request('PUT', '/committee/move', { to: URL })
  expect(await arrive()).toMatchObject({ code: 0, out: expect.stringContaining('青杨路小学') })
  expect(existsSync(databaseFile(data))).toBe(true)
})
