"""The first disk into an empty store, then the second one, beside restic and what does only a part of the work."""
import measure, tools


def rows(bench):
    stores = [tools.Intarsia(bench.work), tools.Restic(bench.work)]
    zstd, floor = tools.Zstd(bench.work), tools.Floor(bench.work)
    for _ in bench.rounds:
        for program in (*stores, zstd):
            program.fresh()
        for row, image, part in (("first", bench.first, zstd.first), ("similar", bench.second, floor.again)):
            measure.warm(image)
            for program in stores:
                bench.time((row, program.name), program.first(image), program.env)
            bench.time((row, "part"), part(image))
        stores.reverse()

    def row(name, part):
        restic = (name, "restic")
        reference = f"restic: {bench.median(restic):.2f} s; {part} takes {bench.ratio((name, 'part'), restic):.2f} of that"
        return reference, f"{bench.ratio((name, 'intarsia'), restic):.2f}"

    return {"first": row("first", "`zstd -2 -T2`"), "similar": row("similar", "reading and hashing")}
