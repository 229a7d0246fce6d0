/*
 * Runs Node on the programme that build.mjs appends to this very file: the executable stays small, and in /proc and in the process list it is its own.
 * An exec would show Node there. So the dynamic linker is mapped here as exec does it, and told on the stack to run NODE with the words in `more`.
 */
typedef unsigned long word;
typedef struct { unsigned type, rights; word from, at, physical, size, room, align; } part;
typedef struct { unsigned char name[16]; unsigned short type, machine; unsigned version; word entry, parts, sections; unsigned flags; unsigned short size, part_size, count; } head;

enum { READ, OPEN = 2, CLOSE, MMAP = 9, EXIT = 231 };
enum { PRIVATE = 2, FIXED = 16, ANONYMOUS = 32 };
enum { PAGE = 4096, ROOM = 1 << 21 };
enum { AT_PHDR = 3, AT_PHNUM = 5, AT_BASE = 7, AT_ENTRY = 9 };

static char *const more[] = {NODE, "-e", CODE, "--"};
enum { MORE = sizeof more / sizeof *more };

static word call(word number, word a, word b, word c, word d, word e, word f) {
  register word r10 asm("r10") = d, r8 asm("r8") = e, r9 asm("r9") = f;
  word result;
  asm volatile("syscall" : "=a"(result) : "a"(number), "D"(a), "S"(b), "d"(c), "r"(r10), "r"(r8), "r"(r9) : "rcx", "r11", "memory");
  return result;
}

static word map(word at, word size, word rights, word flags, word file, word from) {
  word result = call(MMAP, at, size, rights, PRIVATE | flags, file, from);
  if (result > -(word)PAGE) call(EXIT, 126, 0, 0, 0, 0, 0);
  return result;
}

/* Maps one part of the linker's file; what it wants beyond the file is zero. */
static void map_part(word base, const part *p, word file) {
  word rights = (p->rights & 4) >> 2 | (p->rights & 2) | (p->rights & 1) << 2;
  word skip = p->at % PAGE, end = base + p->at + p->size, last = base + p->at + p->room, next = (end + PAGE - 1) & -PAGE;
  map(base + p->at - skip, p->size + skip, rights, FIXED, file, p->from - skip);
  if (last > next) map(next, last - next, rights, FIXED | ANONYMOUS, -1, 0);
  if (rights & 2) for (volatile char *rest = (char *)end; rest < (char *)next; rest++) *rest = 0;
}

/* Gives where to go on, with MORE words more on the stack behind the first. */
__attribute__((used)) static word begin(word *stack) {
  char start[PAGE / 2];
  word file = call(OPEN, (word) "/lib64/ld-linux-x86-64.so.2", 0, 0, 0, 0, 0);
  call(READ, file, (word)start, sizeof start, 0, 0, 0);
  const head *linker = (head *)start;
  const part *parts = (part *)(start + linker->parts);
  word base = map(0, ROOM, 0, ANONYMOUS, -1, 0);
  for (int i = 0; i < linker->count; i++)
    if (parts[i].type == 1) map_part(base, parts + i, file);
  call(CLOSE, file, 0, 0, 0, 0, 0);

  word *told = stack + stack[0] + 2;
  while (*told++) {}
  for (; *told; told += 2) {
    if (*told == AT_PHDR) told[1] = base + linker->parts;
    if (*told == AT_PHNUM) told[1] = linker->count;
    if (*told == AT_BASE) told[1] = 0;
    if (*told == AT_ENTRY) told[1] = base + linker->entry;
  }
  word *moved = stack - MORE;
  moved[0] = stack[0] + MORE;
  moved[1] = stack[1];
  for (int i = 0; i < MORE; i++) moved[2 + i] = (word)more[i];
  return base + linker->entry;
}

asm(".globl _start\n"
    "_start: mov %rsp, %rbx; mov %rsp, %rdi; sub $4096, %rsp; and $-16, %rsp; call begin\n"
    "lea -32(%rbx), %rsp; xor %edx, %edx; jmp *%rax");
_Static_assert(MORE == 4, "32 bytes above");
