import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { expectAccessible } from '../harness/axe.ts'
import { PHONE } from '../harness/device.ts'
import { fullStack } from '../harness/fullStack.ts'
import { tempFolder } from '../harness/tempFolder.ts'
import { importInto } from '../unit/archive/archive.ts'

const { chair, visit } = await fullStack()

test('the chair downloads an archive from the committee’s settings', async () => {
  await chair.createPlan('一、工作目标')
  const phone = await visit(chair, '/committee/settings', PHONE)
  const file = await phone.committee.downloadArchive()
  await phone.shows('已开始下载')
  expect(file.suggestedFilename()).toMatch(/^青杨路小学工会委员会 [\d-]+\.gongni$/u)
  expect(await importInto(tempFolder(), readFileSync(await file.path()))).toMatchObject({ plans: 1 })
  await expectAccessible(phone)
})
