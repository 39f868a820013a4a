import { expect, test } from 'vitest'
import { idsApart } from '../../../server/cli/command.ts'
import { gongni } from '../../harness/command.ts'

const ID = '-bcdefghijklmnopqrst_v'

/** The commands that have a usage line in the output of `--help`. */
const commandsIn = (help: string) => [...new Set(help.match(/(?<=^ {2}gongni )\S+(?= )/gmu))]

test('an id starting with a hyphen is never parsed as an option', () => {
  expect(idsApart(['--plan', ID, '--role', 'member'])).toEqual([`--plan=${ID}`, '--role', 'member'])
  expect(idsApart(['revoke', ID, '--data', 'dir'])).toEqual(['revoke', '--data', 'dir', '--', ID])
  expect(idsApart(['list', '--data', 'dir'])).toEqual(['list', '--data', 'dir'])
})

test('--help alone, or an unknown command, lists every command', async () => {
  const help = await gongni('--help')
  expect([help.code, help.err]).toEqual([0, ''])
  expect(commandsIn(help.out)).toEqual(expect.arrayContaining(['read', 'chair-link', 'demo']))
  expect(await gongni('raed')).toMatchObject({ code: 2, out: '', err: help.out })
})

test.each([
  ['token', '--help'],
  ['demo', '--help'],
  ['binder', '-h'],
])('%s %s prints only that command’s help', async (name: string, flag: string) => {
  const help = await gongni(name, flag)
  expect([help.code, help.err, commandsIn(help.out)]).toEqual([0, '', [name]])
})
