import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { chairLink } from '../../../server/cli/chairLink.ts'
import { Me } from '#shared/wire/api.ts'
import { program } from '../../harness/programs.ts'
import { TestApp, Visitor } from '../../harness/testApp.ts'

const CLI = program('server/cli/gongni.ts')

const tokenIn = (output: string): string | undefined => /\/login#([\w-]{22})$/m.exec(output)?.[1]

/** Runs the command in this process and captures its exit code and output. */
async function run(...args: string[]) {
  const lines: string[] = []
  const capture = (line: unknown): void => void lines.push(String(line))
  const spies = [
    vi.spyOn(console, 'log').mockImplementation(capture),
    vi.spyOn(console, 'error').mockImplementation(capture),
  ]
  try {
    const status = await chairLink(args)
    const output = lines.join('\n')
    return { status, output, token: tokenIn(output) }
  } finally {
    for (const spy of spies) spy.mockRestore()
  }
}

test('[H6] chair-link prints a single-use login link for the chair', async () => {
  const app = new TestApp()
  const chair = await app.chair()
  const { user } = await chair.me()
  const { status, stdout } = spawnSync(process.execPath, [CLI, 'chair-link', '--data', app.folder], {
    encoding: 'utf8',
    env: { ...process.env, GONGNI_URL: 'https://plan.example.org/' },
  })
  const token = tokenIn(stdout)
  expect([status, stdout]).toEqual([0, expect.stringContaining('王敏的登录链接')])
  expect(stdout).toContain(`https://plan.example.org/login#${token}`)
  app.clock = Date.now()
  const returning = new Visitor(app)
  expect((await returning.send('POST', '/login', { token })).as(Me)).toMatchObject({ user, role: 'chair' })
  expect((await new Visitor(app).send('POST', '/login', { token })).said).toBe('404 link-invalid')
})

test("with several chairs a name is required; --end-others ends that chair's sessions and links", async () => {
  const app = new TestApp()
  const { chair, member } = await app.committee()
  await chair.send('PATCH', `/members/${(await member.me()).user.id}`, { role: 'chair' })
  expect(await run('--data', app.folder)).toMatchObject({
    status: 1,
    output: expect.stringContaining('王敏'),
  })
  expect((await run('--data', app.folder, '某人')).status).toBe(1)
  const { token } = await run('--data', app.folder, '李文')
  expect((await run('--data', app.folder, '李文', '--end-others')).token).toHaveLength(22)
  expect((await new Visitor(app).send('POST', '/login', { token })).said).toBe('404 link-invalid')
  expect((await member.send('GET', '/me')).said).toBe('401 signed-out')
  expect((await chair.send('GET', '/me')).status).toBe(200)
})

test('fails on a folder without data or a committee, and on an unknown option', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'gongni-none-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  expect(await run('--data', folder)).toMatchObject({ status: 1, output: expect.stringContaining(folder) })
  expect(await run('--data', new TestApp().folder)).toMatchObject({
    status: 1,
    output: expect.stringContaining('还没有委员会'),
  })
  expect((await run('--wrong')).status).toBe(2)
})
