/** `gongni COMMAND …`. Each command's module is loaded only when it runs. */
import { loadEnvFile } from '../lib/envFile.ts'
import { exitWith } from '../lib/errors.ts'
import { tr } from '../lib/locale.ts'
import type { CliCommand } from '../plugins/types.ts'

// The demo takes no settings, so a broken file must not stop it.
if (process.argv[2] !== 'demo') await loadEnvFile(process.env).catch(exitWith)

const COMMANDS: Record<string, CliCommand> = {
  serve: {
    usage: ['[--port PORT] [--data DIR] [--lan]'],
    summary: tr(
      '启动服务器；加上 --lan，同一网络里的同事也能访问',
      'Start the server; --lan opens it to the office network',
    ),
    load: async () => {
      const { serve } = await import('../serve.ts')
      return async (args) => {
        await serve(args)
        return 0
      }
    },
  },
  read: {
    usage: ['FILE... [--people NAMES] [--json] [--out DIR]'],
    summary: tr(
      '识别计划文件（Word、Excel、CSV、HTML 或文本），输出摘要或 JSON',
      'Read plan files (Word, Excel, CSV, HTML or text) and print a summary or JSON',
    ),
    load: async () => (await import('./read.ts')).read,
  },
  import: {
    usage: ['FILE [--keep-all] [--committee ID] [--data DIR]'],
    summary: tr(
      '把计划文件导入为新计划；--keep-all 保留前言和网页上的杂项',
      'Make a plan from a file; --keep-all keeps a preface and a web page’s menus',
    ),
    load: async () => (await import('./import.ts')).importCommand,
  },
  check: {
    usage: ['PLAN|FILE [--json] [--data DIR]'],
    summary: tr(
      '校对计划，列出建议核对之处和待确认的问题',
      'Proofread a plan, and list what the screen’s Check lists',
    ),
    load: async () => (await import('./check.ts')).checkCommand,
  },
  export: {
    usage: [
      'PLAN|FILE --to docx|xlsx|csv|ics|md|html|json [-o FILE] [--data DIR] [--year N]',
      'PLAN|FILE --to docx [--letterhead TEXT] [--document-number TEXT]',
      'PLAN --to docx [--comments] [--internal-comments]',
      'PLAN|FILE --to docx|md|html [--fields annex|inline]',
      'PLAN|FILE --to docx|xlsx|html --report tasks [--group month|owner|section]',
    ],
    summary: tr('导出计划，或转换计划文件的格式', 'Export a stored plan, or convert a plan file'),
    load: async () => (await import('./export.ts')).exportCommand,
  },
  bundle: {
    usage: ['PLAN [-o FILE] [--data DIR]'],
    summary: tr('为已通过的计划生成存档凭证', 'Write an adopted plan’s verification bundle'),
    load: async () => (await import('./bundle.ts')).bundle,
  },
  verify: {
    usage: ['FILE [--code CODE] [--key KEY] [--text]'],
    summary: tr(
      '核对通过稿（.docx）或存档凭证，无需服务器',
      'Check an adopted .docx or a bundle without a server',
    ),
    load: async () => (await import('./verify.ts')).verifyCommand,
  },
  committee: {
    usage: [
      'add NAME [--chair NAME] [--federation] [--data DIR]',
      'chair NAME [--new] [--committee ID] [--data DIR]',
      'promote ID [--data DIR]',
      'list [--data DIR]',
      'export [--committee ID] [-o FILE] [--data DIR]',
      'import FILE [--data DIR]',
    ],
    summary: tr(
      '新建、列出、导出或导入委员会，任命主席，或把委员会设为上级工会',
      'Create, list, export or import committees, appoint a chair, or make one a federation',
    ),
    load: async () => (await import('./committee.ts')).committee,
  },
  'chair-link': {
    usage: ['[NAME] [--end-others] [--committee ID] [--data DIR]'],
    summary: tr(
      '为主席生成一次性登录链接；--end-others 同时退出其已登录的设备',
      'Print a one-time login link for a chair; --end-others also signs out their devices',
    ),
    load: async () => (await import('./chairLink.ts')).chairLink,
  },
  token: {
    usage: [
      '--plan ID|new --role ROLE [--name NAME] [--committee ID] [--data DIR]',
      'list|revoke ID [--committee ID] [--data DIR]',
    ],
    summary: tr('生成、列出或撤销供脚本使用的令牌', 'Create, list or revoke API tokens'),
    load: async () => (await import('./token.ts')).token,
  },
  backup: {
    usage: ['FILE [--data DIR]'],
    summary: tr(
      '把全部数据备份为一个文件，无需停止服务器',
      'Back up all data to one file; the server may keep running',
    ),
    load: async () => (await import('./backup.ts')).backup,
  },
  restore: {
    usage: ['FILE|FOLDER [--partial] [--unverified] [--data DIR]'],
    summary: tr(
      '恢复备份，原来的数据另行保留；请先停止服务器',
      'Restore a backup and keep the previous data; stop the server first',
    ),
    load: async () => (await import('./restore.ts')).restore,
  },
  recover: {
    usage: ['FILE... [--chair NAME] [--partial] [--data DIR]'],
    summary: tr(
      '没有备份时，用成员设备保存的恢复文件在空的数据文件夹里重建委员会',
      'Without a backup, rebuild the committee in an empty data folder from its members’ recovery files',
    ),
    load: async () => (await import('./recover.ts')).recover,
  },
  move: {
    usage: ['--from DIR --to DATABASE_URL'],
    summary: tr(
      '把数据文件夹迁移到 PostgreSQL 并核对摘要；请先停止服务器',
      'Move a data folder to PostgreSQL and compare digests; stop the server first',
    ),
    load: async () => (await import('./move.ts')).move,
  },
  'verify-log': {
    usage: ['[--data DIR]'],
    summary: tr('检查数据是否完好', 'Check the stored data for corruption'),
    load: async () => (await import('./verifyLog.ts')).verifyLog,
  },
  'bench-prepare': {
    usage: ['[--count N] [--committee ID] [--data DIR]'],
    summary: tr('为压力测试生成空白计划和令牌', 'Create empty plans and a token for a load test'),
    load: async () => (await import('./benchPrepare.ts')).benchPrepare,
  },
}

/** Loading the plugins takes as long as most commands, so the core's own do without. */
async function allCommands(): Promise<Record<string, CliCommand>> {
  const { PLUGINS } = await import('../plugins/index.ts')
  return {
    ...COMMANDS,
    ...Object.fromEntries(PLUGINS.flatMap(({ commands }) => Object.entries(commands?.(PLUGINS) ?? {}))),
  }
}

const helpOf = (commands: Record<string, CliCommand>): string =>
  [
    tr('用法：', 'Usage:'),
    ...Object.entries(commands).flatMap(([name, { usage, summary }]) => [
      ...usage.map((line) => `  gongni ${name} ${line}`),
      `      ${summary}`,
    ]),
  ].join('\n')

const [name = '', ...args] = process.argv.slice(2)
const commands = Object.hasOwn(COMMANDS, name) ? COMMANDS : await allCommands()
const command = Object.hasOwn(commands, name) ? commands[name] : undefined
if ([name, ...args].some((word) => word === '--help' || word === '-h'))
  console.log(helpOf(command === undefined ? commands : { [name]: command }))
else if (command === undefined) {
  console.error(helpOf(commands))
  process.exitCode = 2
} else process.exitCode = await (await command.load())(args)
