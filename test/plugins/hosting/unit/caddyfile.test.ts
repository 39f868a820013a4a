import { readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { addSite } from '../../../../server/plugins/hosting/caddyConfig.ts'
import { linesFor, withLines, withoutCaddyfileLines } from '../../../../server/plugins/hosting/caddyfile.ts'
import { tempFolder } from '../../../harness/tempFolder.ts'
import { hasProgram } from '../../../system.ts'

const SITE = { domain: 'plan.example.org', port: 8440 }
const SCHOOL = 'school.example.org {\n\tlog {\n\t\toutput file /var/log/caddy/school.log\n\t}\n}\n'
const FILTER =
  'format filter {\nwrap json\nfields {\nrequest>uri delete\nrequest>headers delete\nresp_headers delete\n}\n}'

/** `caddy adapt` only reads: it opens no port and no log. */
const add = (text: string, folder = tempFolder()): string =>
  addSite(join(folder, 'Caddyfile'), text, SITE).text

test('options that somebody has added to our block outlast an upgrade and undoing', () => {
  const edited = withLines(SCHOOL, linesFor(SITE)).replace('{\n', '{\n\temail it@example.org\n')
  const upgraded = withLines(withoutCaddyfileLines(edited), linesFor({ ...SITE, port: 8500 }))
  expect(upgraded.match(/127\.0\.0\.1:\d+/g)).toEqual(['127.0.0.1:8500'])
  expect(withoutCaddyfileLines(upgraded)).toBe(`{\n\temail it@example.org\n}\n${SCHOOL}`)
})

test('a mark that was deleted takes nobody’s lines with it', () => {
  const text = withLines(`{\n\tdebug\n}\n${SCHOOL}`, linesFor(SITE)).replace('\t# END gongni install\n', '')
  expect(() => withoutCaddyfileLines(text)).toThrow('不成对')
})

describe.skipIf(process.platform !== 'linux' || !hasProgram('caddy'))('with Caddy', () => {
  test.each([
    ['nothing', ''],
    ['a site for any name', '# Welcome\n\n:80 {\n\tfile_server\n}\n'],
    ['a site with a log', SCHOOL],
    ['a site without braces', 'school.example.org\nfile_server\n'],
    [
      'options and a snippet',
      `# Ours\n(common) {\n\tencode gzip\n}\n{ # options\n\temail it@example.org\n}\n${SCHOOL}`,
    ],
    ['Windows line ends and GBK', `# \u00b9\u00a4\u00bb\u00e1\r\n{\r\n\tdebug\r\n}\r\n${SCHOOL}`],
    ['a default log with the filter', `{\nlog {\n${FILTER}\n}\n}\n`],
    ['a log of certificates', '{\nlog certs {\ninclude tls\n}\n}\n'],
  ])('the site joins %s, once, and leaves it as it was', (_name, theirs) => {
    const text = add(theirs)
    expect(text).toContain('plan.example.org {')
    expect(add(text)).toBe(text)
    expect(withoutCaddyfileLines(text)).toBe(theirs)
  })

  test.each([
    ['a default log of its own', '{\nlog {\noutput file /var/log/caddy/all.log\n}\n}\n', '（default）会记下'],
    ['a second log of everything', '{\nlog all {\noutput stdout\n}\n}\n', '（all）会记下'],
    [
      'a log of all plain http',
      ':80 {\nlog {\noutput file /var/log/caddy/http.log\n}\n}\n',
      '（log0）会记下',
    ],
    ['the same name over http', 'http://Plan.example.org {\n}\n', '已经有 plan.example.org'],
    ['a mistake', 'school.example.org {\n\tfile_servre\n}\n', 'file_servre'],
  ])('a file with %s is refused', (_name, theirs, words) => {
    expect(() => add(theirs)).toThrow(words)
  })

  test('a site of that name is found in an imported file, and no file is left', () => {
    const folder = tempFolder()
    writeFileSync(join(folder, 'plan.caddy'), 'www.example.org, plan.example.org {\n}\n')
    expect(() => add('import plan.caddy\n', folder)).toThrow('已经有 plan.example.org')
    expect(readdirSync(folder)).toEqual(['plan.caddy'])
  })
})
