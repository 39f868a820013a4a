import { unzipSync } from 'fflate'
import { expect, test } from 'vitest'
import { expectAccessible } from '../harness/axe.ts'
import { fullStack } from '../harness/fullStack.ts'
import { wordText } from '../pages/adoption.ts'
import { download, hasFocus } from '../pages/controls.ts'

const { chair, visit } = await fullStack()

const RULE = 'A quorum is 8 members. Passing takes more than half of the votes cast.'

test('[soak] a parents’ association adopts its plan with 7 for, 2 against and 5 abstaining', async () => {
  const desk = await visit(chair, '/', { locale: 'en-GB' })
  const { adoption, materials } = desk
  const { form } = adoption
  await desk.click('New plan')
  await desk.pickFromMenu('Parents’ association plan')
  await desk.ready()

  await adoption.openRecordForm()
  const meetings = form.root.getByRole('radiogroup', { name: 'Who meets' }).locator('label')
  expect(await meetings.allInnerTexts()).toEqual(['Committee meeting', 'General meeting'])
  await form.click('Other kinds of meeting')
  await expect.poll(() => meetings.allInnerTexts()).toContain('Workers’ congress')
  expect(await hasFocus(form.radio('Committee meeting'))).toBe(true)
  await form.radio('General meeting').check()
  await form.setCounts({ Eligible: 20, Present: 14, For: 7, Against: 2, Abstaining: 5 })
  await form.shows('Enter your quorum.')
  expect(await form.adoptButton.isDisabled()).toBe(true)
  await form.setCounts({ Quorum: 21 })
  await form.shows('The quorum is more than the number eligible.')
  await form.setCounts({ Quorum: 8 })
  await form.shows('This passes by 7 to 2.')
  await expectAccessible(form)
  await form.adopt()

  await materials.open()
  const zip = await download(materials.button('Download all'))
  const papers = await Promise.all(
    Object.entries(unzipSync(zip))
      .filter(([name]) => /notice|minutes|resolution/iu.test(name))
      .map(([, bytes]) => wordText(Buffer.from(bytes))),
  )
  expect(papers).toHaveLength(3)
  for (const text of papers) {
    expect(text).toContain(RULE)
    expect(text).not.toMatch(/congress|delegate/iu)
  }
  expect(papers[1]).toMatch(
    /14 of 20 members took part.*7 for, 2 against, 5 abstaining.*The meeting adopted/su,
  )
})
