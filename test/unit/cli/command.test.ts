import { expect, test } from 'vitest'
import { idsApart } from '../../../server/cli/command.ts'
import { gongni } from '../../harness/command.ts'

const ID = '-bcdefghijklmnopqrst_v'

test('an id starting with a hyphen is never parsed as an option', () => {
  expect(idsApart(['--plan', ID, '--role', 'member'])).toEqual([`--plan=${ID}`, '--role', 'member'])
  expect(idsApart(['revoke', ID, '--data', 'dir'])).toEqual(['revoke', '--data', 'dir', '--', ID])
  expect(idsApart(['list', '--data', 'dir'])).toEqual(['list', '--data', 'dir'])
})

test('--help after a command, or an unknown command, prints the usage', async () => {
  const help = await gongni('read', '--help')
  expect([help.code, help.err]).toEqual([0, ''])
  expect(help.out).toContain('chair-link')
  expect(await gongni('raed')).toMatchObject({ code: 2, out: '', err: help.out })
})
