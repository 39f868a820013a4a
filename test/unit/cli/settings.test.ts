import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { allowedOrigins, lanAddresses, publicUrl } from '../../../server/lib/addresses.ts'
import { readConfig } from '../../../server/lib/config.ts'
import { loadEnvFile } from '../../../server/lib/envFile.ts'
import { terminalLanguage } from '../../../server/lib/locale.ts'
import { gongni } from '../../harness/command.ts'
import { tempFolder } from '../../harness/tempFolder.ts'

test.each([
  [{}, 'zh'],
  [{ LANG: 'C.UTF-8' }, 'zh'],
  [{ LANG: 'de_DE' }, 'zh'],
  [{ LANG: 'en_GB.UTF-8', LC_ALL: '' }, 'en'],
  [{ LANG: 'en_US', LC_MESSAGES: 'zh_CN' }, 'zh'],
  [{ LC_ALL: 'zh_CN', GONGNI_LANG: 'en' }, 'en'],
])('the terminal language for %j is %s', (env, language) => {
  expect(terminalLanguage(env, 'linux')).toBe(language)
})

test('help and errors contain no Chinese in English', async () => {
  vi.stubEnv('GONGNI_LANG', 'en')
  onTestFinished(() => void vi.unstubAllEnvs())
  for (const args of [['unknown'], ['backup', 'file', '--data', tempFolder()]]) {
    expect((await gongni(...args)).err).toMatch(/^\P{Script=Han}+$/u)
  }
})

const SETTINGS = 'GONGNI_DATA=C:\\Users\\张伟\\gongni\r\nGONGNI_PORT=1\r\nOTHER=1\r\n'
test.each([
  ['UTF-8 with a BOM', Buffer.from(`\uFEFF${SETTINGS}`)],
  ['UTF-16', Buffer.from(`\uFEFF${SETTINGS}`, 'utf16le')],
  ['GBK', Buffer.from(SETTINGS.replace('张伟', '\xD5\xC5\xCE\xB0'), 'latin1')],
])('a settings file in %s fills in what the environment lacks', async (_, bytes) => {
  const file = join(tempFolder(), '.env')
  writeFileSync(file, bytes)
  const env = { GONGNI_ENV_FILE: file, GONGNI_PORT: '2' }
  await loadEnvFile(env)
  expect(env).toEqual({ GONGNI_ENV_FILE: file, GONGNI_PORT: '2', GONGNI_DATA: 'C:\\Users\\张伟\\gongni' })
})

test('GONGNI_URL may end in a slash but have no path, query or fragment', () => {
  expect(readConfig({ GONGNI_URL: 'https://example.org/' }, []).url).toBe('https://example.org')
  expect(() => readConfig({ GONGNI_URL: 'example' }, [])).toThrow('GONGNI_URL')
  for (const tail of ['/plans/', '/?a', '#'])
    expect(() => readConfig({ GONGNI_URL: `https://example.org${tail}` }, [])).toThrow(/GONGNI_URL.*sub-path/)
})

const adapter = (address: string, internal = false) => [{ address, internal, family: 'IPv4' as const }]
const interfaces = () => ({
  lo: adapter('127.0.0.1', true),
  'vEthernet (WSL)': adapter('172.20.0.1'),
  以太网: adapter('169.254.3.4'),
  WLAN: adapter('192.168.1.20'),
})

test('--lan prefers the office network to virtual adapters, and fails without a network', () => {
  const config = readConfig({}, ['--lan'])
  expect(config.host).toBe('0.0.0.0')
  expect(readConfig({ GONGNI_LAN: '1' }, [])).toEqual(config)
  expect(lanAddresses(config, interfaces)).toEqual(['192.168.1.20', '172.20.0.1'])
  expect(() => lanAddresses(config, () => ({}))).toThrow('--lan')
})

test('GONGNI_HOST=0.0.0.0 accepts the machine’s own addresses, unless there is a public URL', () => {
  const config = readConfig({ GONGNI_HOST: '0.0.0.0' }, [])
  const lan = lanAddresses(config, interfaces)
  expect(allowedOrigins(config, 80, lan)).toContain('http://192.168.1.20')
  expect(publicUrl(config, 8440, lan)).toBe('http://127.0.0.1:8440')
  expect(lanAddresses({ ...config, url: 'https://example.org' }, interfaces)).toEqual([])
  expect(lanAddresses(readConfig({}, []), interfaces)).toEqual([])
})

test('an IPv6 host is bracketed in links', () => {
  expect(publicUrl(readConfig({ GONGNI_HOST: '::1' }, []), 8440)).toBe('http://[::1]:8440')
})
