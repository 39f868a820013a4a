import { expect, onTestFinished, test, vi } from 'vitest'
import { benchPrepare } from '../../../server/cli/benchPrepare.ts'
import { chairLink } from '../../../server/cli/chairLink.ts'
import { committee } from '../../../server/cli/committee.ts'
import { token } from '../../../server/cli/token.ts'
import { TestApp, Visitor } from '../../harness/testApp.ts'

function setUp() {
  const app = new TestApp()
  const log = vi.spyOn(console, 'log').mockReturnValue()
  const error = vi.spyOn(console, 'error').mockReturnValue()
  onTestFinished(() => void vi.restoreAllMocks())
  const run = async (command: typeof committee, ...args: string[]) => {
    vi.clearAllMocks()
    const code = await command([...args, '--data', app.folder])
    return { code, out: log.mock.calls.join('\n'), err: error.mock.calls.join('\n') }
  }
  const open = ({ out }: { out: string }) => {
    const { pathname, hash } = new URL(out.slice(out.lastIndexOf(' ')))
    return new Visitor(app).send('POST', pathname, { token: hash.slice(1), name: '王敏' })
  }
  return { app, run, open }
}

test('committee add prints a chair’s link that works once and can be replaced', async () => {
  const { app, run, open } = setUp()
  const lost = await run(committee, 'add', '一小工会')
  const link = await run(chairLink)
  expect((await open(lost)).body).toMatchObject({ reason: 'revoked' })
  expect((await open(link)).body).toMatchObject({ role: 'chair', committee: { name: '一小工会' } })
  expect((await open(link)).body).toMatchObject({ refusal: 'approval-required' })
  expect(
    (await open(await run(committee, 'add', '二小工会', '--chair', '李文', '--federation'))).status,
  ).toBe(201)
  expect((await run(committee, 'add', '二小工会')).code).toBe(1)
  for (const args of [['add'], ['add', ' '], ['remove']]) expect((await run(committee, ...args)).code).toBe(2)
  expect(JSON.parse((await run(committee, 'list')).out)).toMatchObject([
    { name: '一小工会', chairs: ['王敏'], isFederation: false },
    { name: '二小工会', chairs: ['李文'], isFederation: true },
  ])
  await run(committee, 'promote', '一小工会')
  expect((await open(await run(chairLink, '--committee=一小工会'))).body).toMatchObject({
    committee: { isFederation: true },
  })
  expect(await app.store.verify()).not.toHaveProperty('corruption')
})

test('with several committees, commands require --committee', async () => {
  const { app, run } = setUp()
  const plan = await (await app.chair()).plan()
  await run(committee, 'add', '二小工会')
  for (const [command, ...args] of [
    [chairLink],
    [benchPrepare],
    [token, '--plan=new', '--role=member'],
  ] as const) {
    expect(await run(command, ...args)).toMatchObject({
      code: 2,
      err: expect.stringContaining('--committee'),
    })
    expect((await run(command, ...args, '--committee', '三小工会')).code).toBe(1)
    expect((await run(command, ...args, '--committee', '二小工会')).code).toBe(0)
  }
  expect((await run(token, '--plan', plan, '--role=reader', '--committee=二小工会')).code).toBe(1)
  expect((await run(token, '--plan', plan, '--role=reader')).code).toBe(0)
  expect(JSON.parse((await run(token, 'list', '--committee=二小工会')).out)).toHaveLength(2)
  expect(JSON.parse((await run(committee, 'list')).out)).toMatchObject([{ plans: 1 }, { plans: 2 }])
})
