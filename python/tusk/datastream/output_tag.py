from tusk._unsupported import JAVA, lacking_methods
from tusk.common.typeinfo import RowTypeInfo, TypeInformation, checked_type


@lacking_methods({"get_java_output_tag": JAVA})
class OutputTag:
    """Names a side output. A function writes to it with `yield tag, value`, and `get_side_output(tag)` reads it."""

    def __init__(self, tag_id: str, type_info: TypeInformation | list[TypeInformation] | None = None) -> None:
        if not tag_id:
            raise ValueError("an OutputTag needs a name that is not empty")
        self.tag_id = tag_id
        self.type_info = RowTypeInfo(type_info) if isinstance(type_info, list) else checked_type(type_info, "the type of an OutputTag")
