import { copyFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { z } from 'zod'
import { readConfig } from '../../server/lib/config.ts'
import { type Outcome, runFile } from '../harness/desktop.ts'
import { source } from '../harness/programs.ts'
import { tempFolder } from '../harness/tempFolder.ts'
import { findProgram, hasProgram } from '../system.ts'

/** The one that `gongni install` uses. */
const CADDYFILE = 'server/plugins/hosting/Caddyfile'

/** A variable that is null stays unset in the container. */
const Service = z.looseObject({
  environment: z.record(
    z.string(),
    z
      .string()
      .nullable()
      .transform((value) => value ?? undefined),
  ),
})
const Project = z.looseObject({ services: z.object({ gongni: Service, caddy: Service }) })

/** Runs `docker-compose config` on a copy, so that a developer's .env is not read. */
function config(shell: Record<string, string>, envFile = ''): Promise<Outcome> {
  const folder = tempFolder()
  copyFileSync(source('compose.yaml'), join(folder, 'compose.yaml'))
  writeFileSync(join(folder, '.env'), envFile)
  return runFile(findProgram('compose'), ['config', '--format', 'json'], folder, { HOME: folder, ...shell })
}

/** A warning would fail the parsing. */
const projectOf = ({ output }: Outcome): z.infer<typeof Project> => Project.parse(JSON.parse(output))

describe.runIf(hasProgram('compose'))('compose.yaml (needs docker-compose)', () => {
  test.for(['', 'GONGNI_DOMAIN='])('says how to give the domain when .env is “%s”', async (envFile) => {
    const { code, output } = await config({}, envFile)
    expect(code).toBe(1)
    expect(output).toContain('GONGNI_DOMAIN=plan.example.org')
  })

  test('needs only the domain, publishes only Caddy, and keeps data and certificates in volumes', async () => {
    const { services, volumes } = projectOf(await config({ GONGNI_DOMAIN: 'plan.example.org' }))
    const { gongni, caddy } = services
    expect(readConfig(gongni.environment, [])).toMatchObject({
      url: 'https://plan.example.org',
      trustedProxies: expect.arrayContaining(['172.16.0.0/12']),
    })
    expect(gongni).not.toHaveProperty('ports')
    expect(gongni).toMatchObject({ volumes: [{ source: 'data', target: '/data' }, { source: 'data' }] })
    expect(readConfig(gongni.environment, []).backupDir).toBeNull()
    for (const service of [gongni, caddy]) expect(service).toHaveProperty(['logging', 'options', 'max-size'])
    expect(caddy.environment).toMatchObject({ NO_PROXY: 'gongni', no_proxy: 'gongni' })
    expect(caddy).toMatchObject({
      environment: { GONGNI_DOMAIN: 'plan.example.org', GONGNI_UPSTREAM: 'gongni:8440' },
      ports: [{ published: '80' }, { published: '443' }, { published: '443', protocol: 'udp' }],
      volumes: [
        { source: expect.stringContaining(CADDYFILE), target: '/etc/caddy/Caddyfile' },
        { source: 'certificates', target: '/data' },
      ],
    })
    // Another name would give an upgraded server empty volumes.
    expect(volumes).toEqual({ data: { name: 'gongni_data' }, certificates: { name: 'gongni_certificates' } })
  })

  test.runIf(hasProgram('caddy'))('gives the Caddyfile its domain and its upstream', async () => {
    const { caddy } = projectOf(await config({ GONGNI_DOMAIN: 'plan.example.org' })).services
    const environment = { HOME: tempFolder(), ...caddy.environment }
    const { code, output } = await runFile(
      findProgram('caddy'),
      ['adapt', '--config', CADDYFILE],
      source('.'),
      environment,
    )
    expect(code, output).toBe(0)
    expect(output).toContain('"host":["plan.example.org"]')
    expect(output).toContain('"upstreams":[{"dial":"gongni:8440"}]')
  })

  test('puts the second copy of the backups in a folder of the host', async () => {
    const shell = { GONGNI_DOMAIN: 'plan.example.org', GONGNI_BACKUP_DIR: '/mnt/backup/gongni' }
    const { gongni } = projectOf(await config(shell)).services
    const target = readConfig(gongni.environment, []).backupDir
    expect(gongni).toMatchObject({ volumes: [{}, { type: 'bind', source: '/mnt/backup/gongni', target }] })
  })

  test('passes on settings and mirrors from .env and the shell, but no other port or folder', async () => {
    const envFile = `GONGNI_DOMAIN=plan.example.org
      GONGNI_ICP=京ICP备00000000号
      GONGNI_PORT=9000
      GONGNI_DATA=elsewhere
      BASE_IMAGE=mirror.test/node:26-slim
      CADDY_IMAGE=mirror.test/caddy:2`
    const { gongni, caddy } = projectOf(await config({ GONGNI_BACKUP_KEEP: '30' }, envFile)).services
    expect(gongni.environment).toMatchObject({ GONGNI_ICP: '京ICP备00000000号', GONGNI_BACKUP_KEEP: '30' })
    expect(Object.values(gongni.environment).join()).not.toMatch(/9000|elsewhere/u)
    expect(gongni).toMatchObject({ build: { args: { BASE_IMAGE: 'mirror.test/node:26-slim' } } })
    expect(caddy).toMatchObject({ image: 'mirror.test/caddy:2' })
  })
})
