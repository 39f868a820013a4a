/** `gongni install` on a Debian server, from the real download and package. */
import { once } from 'node:events'
import {
  appendFileSync,
  existsSync,
  globSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { createServer } from 'node:net'
import { dirname, join } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import {
  CADDYFILE,
  COMMAND,
  DATA,
  PROGRAMS,
  SETTINGS,
  SYSTEMD_UNIT,
} from '../../../../server/plugins/hosting/places.ts'
import { SCHOOL_YEAR } from '../../../fixtures/plans.ts'
import { canInstall, DebianServer } from '../../../harness/hosting/debianServer.ts'
import { downloads, unpackPackage } from '../../../harness/hosting/releases.ts'
import { enter, foundCommittee, type Person, Server } from '../../../harness/relayProcess.ts'
import { tempFolder } from '../../../harness/tempFolder.ts'
import { textFor } from '../../../harness/testServer.ts'

const DOMAIN = 'plan.gongni.test'
const SITE = `https://${DOMAIN}`
const INSTALL = ['install', DOMAIN, '--yes']
const SECRET = 'Zq3secretPathToken'

const unpackDownload = downloads()

/** Founds the committee by the link that the command printed. */
function foundBy(output: string): Promise<Person> {
  const [, url = '', startToken = ''] = /(https:\S+)\/start#(\S+)/.exec(output) ?? []
  const site = Object.assign(new Server(), { url, startToken })
  onTestFinished(() => site.remove())
  return foundCommittee(site)
}

async function expectServed(url = SITE): Promise<void> {
  await expect.poll(() => fetch(`${url}/readyz`).then(({ status }) => status, String)).toBe(200)
}

const school = (): Promise<string> =>
  fetch('https://school.gongni.test/news').then((answer) => answer.text(), String)

const strangersIn = (server: DebianServer, folder: string, user: string): Promise<string> =>
  server.must('find', folder, '!', '-user', user)

describe.skipIf(!canInstall)('gongni install', () => {
  test('from the download: a certificate, the chair’s link, an upgrade, the commands, and undoing', async () => {
    const server = await DebianServer.start(DOMAIN)
    const caddyfile = readFileSync(CADDYFILE, 'utf8')
    const gongni = await unpackDownload()
    const output = await server.must('sh', '-c', 'umask 077 && exec "$@"', 'sh', gongni, ...INSTALL)
    rmSync(dirname(gongni), { recursive: true })

    expect(await server.run('systemd-analyze', 'verify', SYSTEMD_UNIT)).toEqual({ code: 0, out: '', err: '' })
    expect(
      await server.must(
        'ps',
        '-o',
        'user=',
        (await server.must('systemctl', 'show', 'gongni', '--property=MainPID')).trim(),
      ),
    ).toBe('gongni\n')
    expect(await server.must('ss', '-Hltn', 'sport = :8440')).toContain('127.0.0.1:8440')
    expect(await strangersIn(server, PROGRAMS, 'root')).toBe('')
    await server.must('systemctl', 'is-enabled', 'gongni')

    // The link in the service's log works as well as the printed one.
    const token = /\/start#(\S+)/.exec(server.logOf('gongni'))?.[1]
    const headers = { origin: SITE, 'content-type': 'application/json' }
    expect(
      (await fetch(`${SITE}/api/start/peek`, { method: 'POST', headers, body: JSON.stringify({ token }) }))
        .status,
    ).toBe(200)
    const chair = await foundBy(output)
    const plan = await chair.createPlan(SCHOOL_YEAR)
    const text = await textFor(chair, plan)
    expect(text).toContain('教工书画展')
    const page = await fetch(SITE)
    expect([page.headers.get('gongni-server'), await page.text()]).toEqual([
      '1',
      expect.stringContaining('id="root"'),
    ])
    expect((await fetch('http://127.0.0.1:8440/metrics')).status).toBe(200)
    for (const path of ['/metrics', '/%6detrics', '/metrics?a']) {
      const answer = await fetch(SITE + path)
      expect([answer.status, answer.headers.has('gongni-server')], path).toEqual([404, false])
    }

    // An upgrade keeps the data and the settings, and prints no way in.
    await server.must('install', '-d', '-o', 'gongni', '-m', '700', '/mnt/backup/gongni')
    appendFileSync(SETTINGS, 'GONGNI_BACKUP_DIR=/mnt/backup/gongni\n')
    const upgrade = await server.must(await unpackDownload('99.0.0'), ...INSTALL)
    expect(upgrade).toContain('This replaces the installed')
    expect(upgrade).not.toMatch(/\/(start|login)#/)
    expect(await textFor(chair, plan)).toBe(text)
    expect(readdirSync(PROGRAMS)).toEqual([expect.stringMatching(/^99\.0\.0-/), 'current'])
    await expect.poll(() => globSync('/mnt/backup/gongni/daily-*.sqlite')).toHaveLength(1)
    const older = await server.run(await unpackDownload(), ...INSTALL)
    expect([older.code, older.err]).toEqual([1, expect.stringContaining('99.0.0 is installed')])
    expect(await server.must('gongni', ...INSTALL)).toContain('nothing is upgraded')

    // The commands work on the installed data, and on files where only root may go.
    const link = /\/login#(\S+)/.exec(await server.must('gongni', 'chair-link'))?.[1]
    expect((await enter(chair.server, '/login', { token: link })).me).toEqual(chair.me)
    const backup = join(tempFolder(), 'all.sqlite')
    await server.must('gongni', 'backup', backup)
    expect(statSync(backup).uid).toBe(statSync(DATA).uid)
    const later = await chair.createPlan(SCHOOL_YEAR)
    await server.must('gongni', 'restore', backup)
    await expectServed()
    await server.must('gongni', 'verify-log')
    expect((await server.run('gongni', 'export', later, '--to', 'md', '-o', '-')).code).toBe(1)
    expect(await strangersIn(server, DATA, 'gongni')).toBe('')

    await server.must('gongni', 'install', '--undo', '--yes')
    expect(readFileSync(CADDYFILE, 'utf8')).toBe(caddyfile)
    expect([SYSTEMD_UNIT, COMMAND, PROGRAMS].filter((path) => existsSync(path))).toEqual([])
    await expect(fetch('http://127.0.0.1:8440/healthz')).rejects.toThrow('fetch failed')
    await server.must(await unpackDownload(), ...INSTALL)
    expect(await server.must('gongni', 'export', plan, '--to', 'md', '-o', '-')).toContain('教工书画展')
  })

  test('from the package, under a Chinese name and on another port', async () => {
    const domain = 'xn--6oq837a.gongni.test'
    const server = await DebianServer.start(domain)
    const gongni = unpackPackage()
    const output = await server.must(
      process.execPath,
      gongni,
      'install',
      '工会.gongni.test',
      '--port',
      '8500',
      '--yes',
    )
    rmSync(join(gongni, '../../../..'), { recursive: true })
    expect(await server.must('find', PROGRAMS, '-mindepth', '2', '-type', 'l')).toBe('')
    expect(await server.run('systemd-analyze', 'verify', SYSTEMD_UNIT)).toEqual({ code: 0, out: '', err: '' })

    const chair = await foundBy(output)
    const plan = await chair.createPlan(SCHOOL_YEAR)
    await server.must('gongni', 'install', domain, '--yes')
    expect(await textFor(chair, plan)).toContain('教工书画展')
    await expectServed('http://127.0.0.1:8500')
    await server.must('gongni', 'export', plan, '--to', 'docx', '-o', join(tempFolder(), 'plan.docx'))
  })

  test('a neighbour’s site and options survive, and Caddy logs no secret path', async () => {
    const server = await DebianServer.start(DOMAIN, 'school.gongni.test')
    const theirs = '{\n\tdebug\n}\n\nimport sites/*\n'
    await server.must('mkdir', '/etc/caddy/sites')
    writeFileSync(
      '/etc/caddy/sites/school',
      'school.gongni.test {\n\tlog {\n\t\toutput file /var/log/caddy/school.log\n\t}\n\trespond "school"\n}\n',
    )
    writeFileSync(CADDYFILE, theirs)
    await server.must(await unpackDownload(), ...INSTALL)
    await expect.poll(school).toBe('school')

    const path = `/public/plan/${SECRET}`
    const headers = { referer: SITE + path }
    const redirect = await fetch(`http://${DOMAIN}${path}`, { headers, redirect: 'manual' })
    expect([redirect.status, redirect.headers.get('location')]).toEqual([308, SITE + path])
    expect((await fetch(SITE + path, { headers })).status).toBe(404)
    await server.must('systemctl', 'stop', 'gongni')
    expect((await fetch(SITE + path, { headers })).status).toBe(502)
    await expect.poll(() => server.logOf('caddy')).toContain('"status":502')
    const logs = server.logOf('caddy') + readFileSync('/var/log/caddy/school.log', 'utf8')
    expect(logs).toContain('/news')
    expect(logs).not.toContain(SECRET)

    await server.must('gongni', 'install', '--undo', '--yes')
    expect(readFileSync(CADDYFILE, 'utf8')).toBe(theirs)
    expect(existsSync(dirname(SETTINGS))).toBe(false)
    expect(await school()).toBe('school')
  })

  test('a preview and each refusal change nothing', async () => {
    const server = await DebianServer.start(DOMAIN)
    const gongni = await unpackDownload()
    const expectRefusal = (words: string): Promise<void> =>
      server.expectNoChange(1, words, gongni, ...INSTALL)
    async function whileHolding(port: number, words: string): Promise<void> {
      await using listener = createServer().listen(port, '127.0.0.1')
      await once(listener, 'listening')
      await expectRefusal(words)
    }

    await server.expectNoChange(0, `| Environment=GONGNI_URL=${SITE}`, gongni, ...INSTALL, '--dry-run')
    await server.expectNoChange(2, 'is not a domain name', gongni, 'install', SITE, '--yes')
    await server.expectNoChange(2, 'not an IP address', gongni, 'install', '192.0.2.9', '--yes')
    await server.expectNoChange(1, 'add --yes', gongni, 'install', DOMAIN)
    await server.expectNoChange(
      1,
      'Cancelled',
      'sh',
      '-c',
      `echo n | script -qec '${gongni} install ${DOMAIN}' /dev/null`,
    )
    await server.expectNoChange(0, 'not installed', gongni, 'install', '--undo', '--yes')
    await server.must('chmod', '755', dirname(gongni))
    await server.expectNoChange(1, 'needs root', 'runuser', '-u', 'nobody', '--', gongni, ...INSTALL)
    await whileHolding(8440, 'choose another port with --port')
    await server.must('systemctl', 'stop', 'caddy')
    for (const port of [80, 443]) await whileHolding(port, `Port ${port} is in use`)

    writeFileSync(CADDYFILE, 'school.gongni.test {\n\ttls /missing.pem /missing.key\n}\n')
    await expectRefusal('missing.pem')
    writeFileSync('/usr/local/sbin/caddy', '#!/bin/sh\nexit 127\n', { mode: 0o755 })
    await expectRefusal('apt-get install caddy')
    writeFileSync(SYSTEMD_UNIT, '[Service]\nExecStart=/opt/gongni/start\n')
    await expectRefusal('was not written by gongni install')
    await server.expectNoChange(1, 'was not written by gongni install', gongni, 'install', '--undo', '--yes')
  })

  test('it names what keeps https from answering, and finishes once that is put right', async () => {
    const server = await DebianServer.start()
    const gongni = await unpackDownload()
    async function expectCause(words: string): Promise<void> {
      const { code, out, err } = await server.run(gongni, ...INSTALL, '--wait', '10')
      expect([code, err]).toEqual([1, expect.stringContaining(words)])
      expect(out).not.toContain('/start#')
    }

    await server.expectNoChange(1, 'add an A record', gongni, ...INSTALL)
    await server.point(DOMAIN, '192.0.2.9')
    await expectCause('192.0.2.9, where ports 80 and 443 do not answer')
    await server.point(DOMAIN)
    await server.must('kill', '-STOP', String(server.pebble.pid()))
    await expectCause('no valid certificate')
    await server.must('kill', '-CONT', String(server.pebble.pid()))
    const settings = readFileSync(SETTINGS)
    appendFileSync(SETTINGS, 'GONGNI_TLS_CERT=/missing.pem\nGONGNI_TLS_KEY=/missing.key\n')
    await expectCause('The certificate cannot be used')
    appendFileSync(SETTINGS, 'GONGNI_BACKUP_KEEP=many\n')
    await expectCause('GONGNI_BACKUP_KEEP is not usable')
    writeFileSync(SETTINGS, settings)
    await foundBy(await server.must(gongni, ...INSTALL))
  })

  test.each(['^useradd', '^systemctl enable', '^systemctl reload-or-restart'])(
    'killed before %s, it can be undone, and run again',
    async (call) => {
      const server = await DebianServer.start(DOMAIN)
      const caddyfile = readFileSync(CADDYFILE, 'utf8')
      const gongni = await unpackDownload()
      await server.killBefore(call, gongni, ...INSTALL)
      await server.must(gongni, 'install', '--undo', '--yes')
      expect(readFileSync(CADDYFILE, 'utf8')).toBe(caddyfile)
      expect([SYSTEMD_UNIT, COMMAND, PROGRAMS].filter((path) => existsSync(path))).toEqual([])
      await foundBy(await server.must(gongni, ...INSTALL))
    },
  )
})
