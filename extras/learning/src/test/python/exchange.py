"""The Python side of PythonExchangeTest: `write FOLDER` saves models, and `check FOLDER` reads what Java made of them."""

import sys
from pathlib import Path

import numpy as np
from safetensors import safe_open
from safetensors.numpy import load_file, save_file


def model(seed: int) -> dict[str, np.ndarray]:
    random = np.random.default_rng(seed)
    return {
        "weight/ü": random.normal(size=(300, 500)).astype(np.float32),
        "half": (random.normal(size=5000) * 10.0 ** random.integers(-7, 4, size=5000)).astype(np.float16),
        "scalar": np.array(seed, dtype=np.float32),
        "empty": np.zeros((0, 3), dtype=np.float32),
        "count": np.array([seed], dtype=np.int64),
        "mask": np.array([seed == 1, seed == 2]),
    }


def write(folder: Path) -> None:
    save_file(model(1), folder / "one", metadata={"format": "pt"})
    save_file(model(2), folder / "other")
    halves = np.arange(1 << 16, dtype=np.uint16).view(np.float16)
    save_file({"every-f16": halves, "as-f32": halves.astype(np.float32)}, folder / "halves")


def check(folder: Path) -> None:
    one, other, merged = model(1), model(2), load_file(folder / "merged")
    assert merged.keys() == one.keys()
    for name, own in one.items():
        expected = own
        if own.dtype.kind == "f":
            wide = own.astype(np.float32)
            expected = (wide + np.float32(0.5) * (other[name].astype(np.float32) - wide)).astype(own.dtype)
        np.testing.assert_array_equal(merged[name], expected, err_msg=name, strict=True)
    with safe_open(folder / "merged", framework="np") as file:
        assert file.metadata() == {"format": "pt"}

    built = load_file(folder / "built")
    assert built["weight/ü"].tolist() == [[1, 2, 3], [4, 5, 6]]
    assert built["scalar"].tolist() == 7
    assert built["empty"].shape == (0, 2)


if __name__ == "__main__":
    {"write": write, "check": check}[sys.argv[1]](Path(sys.argv[2]))
